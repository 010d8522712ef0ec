export function startMailSink(options: {
  port: number;
  host?: string;
  folder: string;
  onMail?: (kept: { file: string; subject: string }) => void;
}): Promise<{ port: number; stop: () => Promise<void> }>;
