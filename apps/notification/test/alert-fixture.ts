import { AlertAcknowledged, AlertEscalated, AlertRaised } from '@safeguard/contracts';
import { NotificationHarness } from './harness.js';

export let service: NotificationHarness;

/** Starts the service for the calling spec file, and resets it before each test. */
export function useAlertFixture(): void {
  beforeAll(async () => {
    service = await NotificationHarness.start();
    await service.watch(AlertRaised, AlertAcknowledged, AlertEscalated);
  });
  afterAll(() => service.stop());
  beforeEach(() => service.reset());
}

export const alerts = async (user: Parameters<NotificationHarness['call']>[0], query = '') =>
  (await service.call(user, 'get', `/api/alerts${query}`)).body.items as {
    alertId: string;
    code: string;
    state: string;
    caseRef: string;
  }[];
