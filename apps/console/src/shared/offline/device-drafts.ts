import { useEffect } from 'react';
import { useEncryptedStorage } from '../ui/encrypted-storage.js';
import { draftNamed, storedDrafts, updateDraft, watchDrafts } from '../ui/form-state.js';

const PREFIX = 'form ';

/** Returns a draft name under which the input also survives a reload. */
export const onDevice = (name: string): string => PREFIX + name;

/** Restores the drafts named with `onDevice`, and stores each change to them, encrypted. Call it once, above the screens. */
export function useDeviceDrafts(): void {
  const storage = useEncryptedStorage();
  useEffect(() => {
    const store = async (name: string): Promise<void> => {
      const draft = draftNamed(name);
      await (draft === undefined ? storage.remove(name) : storage.save(name, draft));
      storedDrafts.set(name, draft);
    };
    const restore = async (): Promise<void> => {
      for (const [name, stored] of await storage.all(PREFIX)) updateDraft(name, (typed) => typed ?? stored);
    };
    // If the device cannot store a draft, it stays in memory, and the browser warns before a reload.
    restore().catch(() => undefined);
    return watchDrafts((name) => {
      if (name.startsWith(PREFIX)) store(name).catch(() => undefined);
    });
  }, [storage]);
}
