/** Loaded first by what people type: a Node that the dependencies exclude would fail somewhere else, and less clearly. */
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
if (!((major === 20 && minor >= 19) || (major === 22 && minor >= 13) || major >= 24)) {
  console.error(`This needs Node 20 (from 20.19), 22 (from 22.13), or 24 or newer; here runs ${process.versions.node}.`);
  process.exit(1);
}
