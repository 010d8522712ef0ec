import { Injectable } from '@nestjs/common';
import { isLanguage } from '@safeguard/contracts';
import type { Language } from '@safeguard/contracts';
import { organisationLanguages } from '@safeguard/identity';
import { organisationIdOf } from '@safeguard/values';
import type { Caller } from '@safeguard/identity';
import { invalidField } from '@safeguard/platform';
import { IssuerConfig } from '../../issuer.config.js';
import type { NewInvitationDto } from './invitation.dto.js';

export type AddressedInvitation = Omit<NewInvitationDto, 'organisation' | 'language'> & {
  readonly organisation: string;
  readonly language: Language | undefined;
};

/** Derives what an inviter need not type: the id of the recipient's organisation, and the recipient's language. */
@Injectable()
export class Addressees {
  private readonly languages: ReadonlyMap<string, Language>;

  constructor(config: IssuerConfig) {
    this.languages = organisationLanguages(config.GATEWAY_ORGANISATION_LANGUAGES);
  }

  /** Throws 422 if the invitation names no organisation. */
  complete(caller: Caller, dto: NewInvitationDto): AddressedInvitation {
    const organisation = dto.organisation ?? organisationIdOf(dto.organisationName ?? '');
    if (organisation === '')
      throw invalidField('#/organisationName', 'required', 'must contain a letter or digit, unless organisation is given');
    const language = dto.language ?? this.languages.get(organisation) ?? this.sharedLanguage(caller, dto);
    return Object.assign({}, dto, { organisation, language });
  }

  /** A case's advisers work in the authority's country, and colleagues share a language. A new partner may be anywhere. */
  private sharedLanguage({ organisation, locale }: Caller, dto: NewInvitationDto): Language | undefined {
    if ((dto.caseRef ?? dto.referralId) !== undefined) return this.languages.get(organisation);
    return dto.organisation === organisation && isLanguage(locale) ? locale : undefined;
  }
}
