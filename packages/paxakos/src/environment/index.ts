/** The settings that the command line shares with `clusterFromEnvironment`. This entry point is not for programs. */
export { clusterSettingsOf, membersOf } from './cluster-settings.ts';
export { contentOf, integerOf, type Setting, SettingSource } from './setting-source.ts';
