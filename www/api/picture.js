// @ts-check
// Converts exported SVGs to PNGs in the browser. Like `--png`, it doubles the resolution, up to 16,000 pixels a side.

const SHARP = 2;
const LONGEST = 16000;
/** Only an animation has this. A scenario's text cannot forge it, because exports escape `<`. */
const ANIMATED = "<style>[class]{animation:";

/** @param {string} svg @returns {Promise<Blob>} */
export async function png(svg) {
  if (String(svg).includes(ANIMATED)) {
    throw new Error('A PNG cannot show an animation. Export "stage" or "strip" instead, or make a GIF: paxos-playground export FILE -o run.gif');
  }
  if (typeof Image === "undefined") {
    throw new Error("png() needs a browser. Elsewhere, use the command line: paxos-playground export FILE --as stage --png");
  }
  const image = await decoded(svg);
  const scale = Math.min(SHARP, LONGEST / Math.max(image.naturalWidth, image.naturalHeight));
  const canvas = document.createElement("canvas");
  canvas.width = Math.ceil(image.naturalWidth * scale);
  canvas.height = Math.ceil(image.naturalHeight * scale);
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((drawn) => (drawn ? resolve(drawn) : reject(new Error("The picture is too large for this browser."))));
  });
}

/** @param {string} svg */
export async function decoded(svg) {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  return image;
}
