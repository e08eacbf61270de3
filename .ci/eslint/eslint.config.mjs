import js from "@eslint/js";
import globals from "globals";

// The web console's modules run in a browser; any other script runs in Node.js.
const browserFiles = ["bundles/*/src/main/resources/**"];

export default [
  js.configs.recommended,
  { files: browserFiles.map((pattern) => `${pattern}/*.js`), languageOptions: { globals: globals.browser } },
  { ignores: browserFiles, languageOptions: { globals: globals.node } },
];
