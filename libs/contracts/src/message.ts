/** The static side of a message class, which the transport needs before it has an instance. */
export interface MessageClass<T extends object = object> {
  new (): T;
  /** Routing key and CloudEvents `type`. */
  readonly type: string;
  /** Increases only with a breaking change. It is sent as `dataschema`. */
  readonly version: number;
  /** Subject of the CloudEvent: the aggregate the message is about. */
  subjectOf(message: T): string;
}

/** A message in its first version. A class overrides `version` with its first breaking change. */
export abstract class Message {
  static readonly version: number = 1;
}

/** A message whose subject is one case. */
export abstract class CaseMessage extends Message {
  static subjectOf(message: { readonly caseRef: string }): string {
    return message.caseRef;
  }
}

/**
 * The maximum number of entries of one kind in a reply to a subject access request (GDPR Article 15). The caller repeats the query until it
 * gets fewer entries.
 */
export const MAX_EXPORT_ENTRIES = 1_000;

/** Builds a message of a class from its fields; validation happens where it is published and where it is consumed. */
export function messageOf<T extends object>(messageClass: Pick<MessageClass, 'type' | 'version'> & (new () => T), fields: T): T {
  return Object.assign(new messageClass(), fields);
}
