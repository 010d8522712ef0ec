/** Key of the words for a day by when a return needs somebody, or since when it does. */
export const whenDue = (day: string): 'due.over' | 'due.on' => (day < new Date().toISOString().slice(0, 10) ? 'due.over' : 'due.on');
