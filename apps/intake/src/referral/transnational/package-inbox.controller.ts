import { applyDecorators, Body, Controller, HttpCode, Post, Query } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiOkResponse } from '@nestjs/swagger';
import { CurrentCaller, Public } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { SYSTEM } from '@safeguard/persistence';
import { ApiProblems, PageQuery, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { PACKAGE_FILE, readEnvelope } from './envelope.loader.js';
import { PackageInbox } from './package-inbox.service.js';
import { PackageReceipt } from './package-receipt.service.js';
import {
  AnswerDeliveryView,
  OpenedPackageView,
  PackageAnswerDto,
  PackageDeliveryDto,
  PackageReceiptView,
  ReceivedPackageListView,
  ReceivedPackageView,
} from './package.dto.js';

const TakesEnvelope = (): MethodDecorator =>
  applyDecorators(
    HttpCode(200),
    ApiConsumes(...PACKAGE_FILE.contentTypes),
    ApiBody({ schema: { type: 'string', format: 'binary', description: 'A JWE in the flattened JSON serialisation' } }),
    ApiOkResponse({ type: PackageReceiptView }),
    ApiProblems(
      ...['package-unreadable', 'package-tampered', 'package-misaddressed', 'package-sender-unknown', 'package-expired', 'package-unknown'],
      ...['invalid-fields', 'too-large', 'unsupported-media-type'],
    ),
  );

@Controller('api')
export class PackageInboxController {
  constructor(
    private readonly receipt: PackageReceipt,
    private readonly inbox: PackageInbox,
  ) {}

  /**
   * Accepts a package, reply or revocation from a registered focal point. The message is authenticated by its signature, and repeating it
   * changes nothing.
   */
  @Post('referral-deliveries')
  @Public()
  @TakesEnvelope()
  async takeDelivery(@Body() body: unknown): Promise<PackageReceiptView> {
    return this.receipt.receive(SYSTEM, await readEnvelope(body));
  }

  /** Imports a package, reply or revocation that came as a file. Importing it again changes nothing. */
  @Action('referral-packages', { right: 'referral.receive', idempotent: false })
  @TakesEnvelope()
  async import(@CurrentCaller() caller: Caller, @Body() body: unknown): Promise<PackageReceiptView> {
    return this.receipt.receive(caller, await readEnvelope(body));
  }

  /** Lists the packages from abroad, and your own public keys. */
  @Read('referral-packages', { right: 'referral.receive', answer: ReceivedPackageListView, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() page: PageQuery): Promise<ReceivedPackageListView> {
    return this.inbox.list(caller, page);
  }

  /** Decrypts a package that has not been accepted or declined yet. */
  @Read('referral-packages/:inboxId', {
    right: 'referral.read-package',
    answer: OpenedPackageView,
    problems: ['package-state', 'package-sender-unknown'],
  })
  read(@CurrentCaller() caller: Caller, @UuidParam('inboxId') inboxId: string): Promise<OpenedPackageView> {
    return this.inbox.read(caller, inboxId);
  }

  /** Declines a package, or accepts it and opens one referral. */
  @Action('referral-packages/:inboxId/answer', {
    right: 'referral.answer-package',
    answer: ReceivedPackageView,
    problems: ['package-state', 'package-sender-unknown'],
  })
  answer(
    @CurrentCaller() caller: Caller,
    @UuidParam('inboxId') inboxId: string,
    @Body() { answer }: PackageAnswerDto,
  ): Promise<ReceivedPackageView> {
    return this.inbox.answer(caller, inboxId, answer);
  }

  /** Signs the acceptance or refusal of a package and delivers it to the sender. */
  @Action('referral-packages/:inboxId/deliveries', {
    right: 'referral.answer-package',
    answer: AnswerDeliveryView,
    problems: ['package-state', 'recipient-unknown', 'package-not-delivered'],
  })
  deliverAnswer(
    @CurrentCaller() caller: Caller,
    @UuidParam('inboxId') inboxId: string,
    @Body() { channel }: PackageDeliveryDto,
  ): Promise<AnswerDeliveryView> {
    return this.inbox.deliverAnswer(caller, inboxId, channel);
  }
}
