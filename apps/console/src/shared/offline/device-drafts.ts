import { useEffect, useLayoutEffect, useState } from 'react';
import { useEncryptedStorage } from '../ui/encrypted-storage.js';
import type { EncryptedStorage } from '../ui/encrypted-storage.js';
import { draftNames, storedDrafts, unsentDraftNamed, updateDraft, watchDrafts } from '../ui/form-state.js';
import { isReadFor, lastReadValue, readValuesFor, watchLastRead } from '../ui/last-read.js';
import { claimTabId, openTabIds } from './tab-id.js';

const PREFIX = 'typed ';
/** As long as the server keeps an idle draft. */
const KEPT_MS = 30 * 86_400_000;

/** It is stored under a random key, because keys are not encrypted and a draft's name may be revealing. */
interface StoredDraft {
  readonly name: string;
  readonly draft: unknown;
  /** What the user had read when typing, so that later changes by others are still pointed out. */
  readonly read: readonly (readonly [name: string, value: unknown])[];
  readonly tabId: string;
  readonly savedAt: number;
}

let tabId = '';
/** The key of the entry that holds each draft. */
const keys = new Map<string, string>();
/** The drafts that wait to be stored. Keystrokes that arrive during a write share the next one. */
const waiting = new Set<string>();
let writing = Promise.resolve();

/** Each write takes a new key, so that two tabs that resumed the same entry cannot overwrite each other. */
async function store(storage: EncryptedStorage, name: string): Promise<void> {
  waiting.delete(name);
  const draft = unsentDraftNamed(name);
  const replaced = [keys.get(name) ?? []].flat();
  const key = PREFIX + crypto.randomUUID();
  if (draft === undefined) await storage.remove(...replaced);
  else await storage.save(key, { name, draft, read: readValuesFor(name), tabId, savedAt: Date.now() } satisfies StoredDraft, ...replaced);
  keys.set(name, key);
  storedDrafts.set(name, draft);
}

function storeSoon(storage: EncryptedStorage, name: string): void {
  if (waiting.has(name)) return;
  waiting.add(name);
  // If the device cannot store a draft, it stays in memory, and the browser warns before a reload.
  writing = writing.then(() => store(storage, name)).catch(() => undefined);
}

/** Release 0.4.0 stored the bare draft under its name, with the prefix `form ` or, for a follow-up report, as `draft <id>`. */
async function storedByEarlierRelease(storage: EncryptedStorage): Promise<(readonly [string, StoredDraft])[]> {
  const entries = [...(await storage.all('form ')), ...(await storage.all('draft '))];
  return entries.map(([key, draft]) => [key, { name: key.replace(/^form /, ''), draft, read: [], tabId: '', savedAt: Date.now() }]);
}

/** Restores this tab's drafts, and then the newest ones of closed tabs. Another open tab's drafts are left to that tab. */
async function restore(storage: EncryptedStorage): Promise<void> {
  tabId = await claimTabId();
  const [openTabs, current, earlier] = await Promise.all([openTabIds(), storage.all<StoredDraft>(PREFIX), storedByEarlierRelease(storage)]);
  const newestFirst = [...[...current].sort(([, one], [, other]) => other.savedAt - one.savedAt), ...earlier];
  const own = newestFirst.filter(([, entry]) => entry.tabId === tabId);
  const abandoned = newestFirst.filter(([, entry]) => !openTabs.includes(entry.tabId));
  for (const [key, { name, draft, read, savedAt }] of [...own, ...abandoned]) {
    if (Date.now() - savedAt > KEPT_MS) await storage.remove(key);
    else if (!keys.has(name)) {
      keys.set(name, key);
      storedDrafts.set(name, draft);
      updateDraft(name, () => draft);
      for (const [subject, value] of read) lastReadValue(subject).set(lastReadValue(subject).get() ?? value);
    }
  }
}

let restoring: Promise<void> | undefined;
let hasRestored = false;

/** Restores the drafts, once for the page. */
export async function restoreDrafts(storage: EncryptedStorage): Promise<void> {
  restoring ??= restore(storage).catch(() => undefined);
  await restoring;
  hasRestored = true;
}

/** Restores the drafts and stores each change to them, encrypted. Returns false until the screens can start with their drafts. */
export function useDeviceDrafts(): boolean {
  const storage = useEncryptedStorage();
  const [isRestored, setRestored] = useState(hasRestored);
  useEffect(() => {
    void restoreDrafts(storage).then(() => setRestored(true));
  }, [storage]);
  // A layout effect runs before the screens' effects, which may already change a draft.
  useLayoutEffect(() => {
    if (!isRestored) return undefined;
    const stops = [
      watchDrafts((name) => storeSoon(storage, name)),
      watchLastRead((subject) => {
        for (const name of draftNames()) if (isReadFor(subject, name)) storeSoon(storage, name);
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, [storage, isRestored]);
  return isRestored;
}
