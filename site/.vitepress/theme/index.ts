import { onContentUpdated, type Theme, useData } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { watch } from 'vue';
import { miniSearch } from '../../src/search.ts';
import { drawDiagrams } from './diagrams.ts';
import './style.css';

export default {
  extends: DefaultTheme,
  enhanceApp({ siteData }) {
    const search = { provider: 'local', options: { miniSearch } };
    siteData.value = { ...siteData.value, themeConfig: { ...siteData.value.themeConfig, search } };
  },
  setup() {
    const { isDark } = useData();
    const draw = (): void => void drawDiagrams(isDark.value);
    onContentUpdated(draw);
    watch(isDark, draw);
  },
} satisfies Theme;
