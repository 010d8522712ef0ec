import { api } from '../../shared/api/client.js';
import type { Alert } from './alert-card.js';

/** Fetches the newest open alerts of at least this severity. */
export const useOpenAlerts = (minSeverity: Alert['severity'], { limit = 100, enabled = true } = {}) =>
  api.useQuery('get', '/api/alerts', { params: { query: { state: ['open'], minSeverity, limit } } }, { enabled });
