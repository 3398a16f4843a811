/** Keeps Vite from loading configuration files, which may belong to a project around the clone. */
export const WITHOUT_CONFIG_FILES = { configFile: false, css: { postcss: {} } } as const;
