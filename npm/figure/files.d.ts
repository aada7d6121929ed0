/** pack.js generates this module. It lists the files of a frame by their paths in the site. */
export const FILES: Record<string, () => Promise<{ default: string }>>;
