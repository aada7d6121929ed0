// @ts-check
// Firefox's and WebKit's drivers cannot drag a folder, so this script drops a stand-in.

/**
 * Returns an entry like those of a dropped folder.
 * @param {string} path
 * @param {[string, number[]][]} files
 * @returns {object}
 */
function entry(path, files) {
  const content = files.find(([name]) => name === path)?.[1];
  if (content) {
    const file = new File([new Uint8Array(content)], path.slice(path.lastIndexOf("/") + 1));
    return { isDirectory: false, fullPath: path, file: (/** @type {Function} */ take) => take(file) };
  }
  const inside = files.filter(([name]) => name.startsWith(`${path}/`));
  const names = [...new Set(inside.map(([name]) => name.slice(path.length + 1).split("/")[0]))];
  // Browsers return a folder's entries a few at a time.
  const readEntries = (/** @type {Function} */ take) => take(names.splice(0, 2).map((name) => entry(`${path}/${name}`, files)));
  return { isDirectory: true, fullPath: path, createReader: () => ({ readEntries }) };
}

/** @param {[string, number[]][]} files */
export function drop(files) {
  const items = [{ webkitGetAsEntry: () => entry("/dropped", files) }];
  dispatchEvent(Object.assign(new Event("drop"), { dataTransfer: { types: ["Files"], items, files: [] } }));
}
