// Prints the number of packages whose version the registry lacks. npm gets the arguments. If it is 0, the release workflow skips `verify`.
import { unpublishedPackages } from './publish.mjs';

console.log(String(unpublishedPackages(process.argv.slice(2)).length));
