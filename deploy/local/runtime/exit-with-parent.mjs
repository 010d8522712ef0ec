/** Preloaded into every child of `npm start`: if the supervisor is gone, even by kill -9, the child stops by itself. */
const LONGEST_STOP_MS = 30_000; // beyond the service's own STOP_GRACE_SECONDS

if (process.channel) {
  process.channel.unref();
  process.once('disconnect', () => {
    process.kill(process.pid, 'SIGTERM');
    setTimeout(() => process.kill(process.pid, 'SIGKILL'), LONGEST_STOP_MS).unref();
  });
}
