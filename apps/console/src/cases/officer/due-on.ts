/** Returns the translation key for a due date, depending on whether it has passed. */
export const whenDue = (day: string): 'due.over' | 'due.on' => (day < new Date().toISOString().slice(0, 10) ? 'due.over' : 'due.on');
