/** What the next `pg` will refuse fails the test that is running. It warns once a process: there may be more behind the first. */
process.on('warning', (warning) => {
  if (warning.name === 'DeprecationWarning' && warning.message.includes('pg@')) throw warning;
});
