/* ESLint configuration: the strict, type-checked rules of typescript-eslint. */
import ts from "typescript-eslint";

export default ts.config(
  { ignores: ["node_modules/", "eslint.config.js", "*.mjs"] },
  ts.configs.strictTypeChecked,
  {
    languageOptions: { parserOptions: { projectService: true } },
    rules: {
      "max-len": ["error", { code: 100 }],
      "max-lines-per-function": ["error", 70],
      "max-lines": ["error", 300],
      "@typescript-eslint/no-confusing-void-expression": ["error", { ignoreArrowShorthand: true }],
      // Messages interpolate numbers on purpose.
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true }],
    },
  },
);
