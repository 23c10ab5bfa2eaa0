import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {files: ['src/war/src/main/webapp/**'], languageOptions: {globals: globals.browser}},
  {ignores: ['src/war/src/main/webapp/**'], languageOptions: {globals: globals.node}},
];
