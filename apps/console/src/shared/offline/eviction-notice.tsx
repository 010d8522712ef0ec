import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';

/** Caches the request for persistent storage, so that it is made once per page load. Some browsers prompt the user. */
let isPersistent: Promise<boolean> | undefined;

/**
 * Asks the browser never to delete the stored work, and warns if it refuses. Otherwise a browser may delete the work when space runs low,
 * and Safari does after seven days without a visit. Render this notice while work is waiting to be sent.
 */
export function EvictionNotice() {
  const { t } = useTranslation();
  const [isProtected, setProtected] = useState(false);
  useEffect(() => {
    isPersistent ??= navigator.storage.persist().catch(() => false);
    void isPersistent.then(setProtected);
  }, []);
  return isProtected ? null : <p>{t('unsent.evictable')}</p>;
}
