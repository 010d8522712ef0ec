import type { Socket } from 'node:net';
import { problemOfStatus } from '../problem/problem-of.js';

const STATUS: Readonly<Record<string, readonly [number, string]>> = {
  HPE_HEADER_OVERFLOW: [431, 'Request Header Fields Too Large'],
  ERR_HTTP_REQUEST_TIMEOUT: [408, 'Request Timeout'],
};

/** Sends a problem response to bytes that are not a valid request, and closes the connection. */
export function answerClientError(error: Error & { readonly code?: string }, socket: Socket): void {
  if (error.code === 'ECONNRESET' || socket.destroyed || !socket.writable) {
    socket.destroy();
    return;
  }
  const [status, phrase] = STATUS[error.code ?? ''] ?? [400, 'Bad Request'];
  const body = JSON.stringify(problemOfStatus(status).toBody(undefined));
  socket.write(
    `HTTP/1.1 ${String(status)} ${phrase}\r\ncontent-type: application/problem+json; charset=utf-8\r\n` +
      `content-length: ${String(Buffer.byteLength(body))}\r\nconnection: close\r\n\r\n${body}`,
  );
  // Closes the socket fully. A half-closed connection would stay open as long as the sender likes, along with anything waiting for the
  // request body.
  socket.destroy();
}
