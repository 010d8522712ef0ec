import { Body, Controller } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { CaseAction } from '../../case/act/case-action.decorator.js';
import { Action, Read } from '@safeguard/routes';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { AfterDepartureService } from './after-departure.service.js';
import {
  AfterDepartureDto,
  DepartureDto,
  DepartureOutsideDto,
  DiversionDto,
  FamilyDto,
  FamilyRemovalDto,
  SeparationDto,
} from './departure.dto.js';
import { DepartureProspectView } from './departure-prospect.dto.js';
import { DepartureProspectService } from './departure-prospect.service.js';
import { DepartureService } from './departure.service.js';
import { FamilyService } from './family.service.js';

export class DepartureAnswerDto extends ActAnswerDto {
  @ApiProperty({ format: 'uuid' }) departureId!: string;
}

@Controller('api/returns/:caseRef')
export class DepartureController {
  constructor(
    private readonly departures: DepartureService,
    private readonly families: FamilyService,
    private readonly afterwards: AfterDepartureService,
    private readonly prospects: DepartureProspectService,
  ) {}

  /** Shows the earliest possible departure and its constraints, the conditions that block a departure now, and the journey. */
  @Read('departure', { right: 'return.read', answer: DepartureProspectView })
  prospect(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<DepartureProspectView> {
    return this.prospects.read(caller, caseRef);
  }

  /** Records that the person left, if guards G-02 to G-14 are satisfied now. The other services are queried for their current status. */
  @Action('departure', {
    right: 'return.depart',
    status: 200,
    answer: DepartureAnswerDto,
    problems: ['not-cleared', 'kept-apart', 'already-departed', 'standing-unknown'],
  })
  depart(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: DepartureDto,
  ): Promise<DepartureAnswerDto> {
    return this.departures.depart(caller, caseRef, revision, dto);
  }

  /**
   * Records that the person left or was removed without clearance. This is always possible, never counts as an approval, and always raises
   * an alert.
   */
  @Action('departure-outside', { right: 'return.outside', status: 200, answer: DepartureAnswerDto, problems: ['already-departed'] })
  departOutside(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Body() dto: DepartureOutsideDto,
  ): Promise<DepartureAnswerDto> {
    return this.departures.departOutside(caller, caseRef, dto);
  }

  /** Records that the journey was aborted after departure. This cannot be retracted. */
  @CaseAction('departure-aborted', { right: 'return.depart', problems: ['not-travelling', 'already-arrived'] })
  abort(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: AfterDepartureDto): Promise<ActAnswerDto> {
    return this.afterwards.recordComeback(caller, caseRef, 'aborted', dto);
  }

  /** Records that the person was turned back during the journey. This cannot be retracted. */
  @CaseAction('turned-back', { right: 'return.depart', problems: ['not-travelling', 'already-arrived'] })
  turnBack(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: AfterDepartureDto): Promise<ActAnswerDto> {
    return this.afterwards.recordComeback(caller, caseRef, 'turned-back', dto);
  }

  /**
   * Records that the person was refused entry, which requires a new document check (EV-28). It may follow an aborted or turned-back
   * journey, and cannot be retracted.
   */
  @CaseAction('entry-refused', { right: 'return.depart', problems: ['not-travelling', 'already-arrived'] })
  refuseEntry(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: AfterDepartureDto): Promise<ActAnswerDto> {
    return this.afterwards.recordComeback(caller, caseRef, 'entry-refused', dto);
  }

  /** Records a new place or time of arrival during the journey. The time limit for confirming the arrival (T-10) restarts. */
  @CaseAction('diverted', { right: 'return.depart', problems: ['not-travelling', 'already-arrived'] })
  divert(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: DiversionDto): Promise<ActAnswerDto> {
    return this.afterwards.divert(caller, caseRef, dto);
  }

  /** Adds another return to this return's family group. From then on, no member may depart without the others (G-14). */
  @CaseAction('family', { right: 'return.tie-family', problems: ['not-submitted', 'not-before-departure', 'senior-required'] })
  tie(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: FamilyDto): Promise<ActAnswerDto> {
    return this.families.tie(caller, caseRef, dto);
  }

  /**
   * Removes another adult's return from this return's family group, and puts all the returns on hold. Only the hold is recorded on the
   * removed return.
   */
  @CaseAction('family/removal', { right: 'return.untie-family', problems: ['no-family', 'case-ended', 'shared-journey'] })
  untie(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: FamilyRemovalDto,
  ): Promise<ActAnswerDto> {
    return this.families.untie(caller, caseRef, revision, dto);
  }

  /** Records a reasoned decision that a family travels apart (G-14). With `separates: false`, it only names a child's parent. */
  @CaseAction('separation', { right: 'return.separate', problems: ['no-family', 'already-departed'] })
  separate(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: SeparationDto,
  ): Promise<ActAnswerDto> {
    return this.afterwards.separate(caller, caseRef, revision, dto);
  }
}
