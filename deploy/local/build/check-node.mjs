/** Loaded first by what people type: an older Node would fail somewhere else, and less clearly. */
if (Number.parseInt(process.versions.node) < 26) {
  console.error(`Return Safeguard needs Node 26 or newer, but this is Node ${process.versions.node}. Install it from https://nodejs.org.`);
  process.exit(1);
}
