import { applyDecorators, Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller, Public } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent, SYSTEM } from '@safeguard/persistence';
import { ApiProblems, PageQuery, UuidPipe } from '@safeguard/platform';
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
  @Post('referral-packages')
  @Allows('referral.receive')
  @TakesEnvelope()
  async import(@CurrentCaller() caller: Caller, @Body() body: unknown): Promise<PackageReceiptView> {
    return this.receipt.receive(caller, await readEnvelope(body));
  }

  /** Lists the packages from abroad, and your own public keys. */
  @Get('referral-packages')
  @Allows('referral.receive')
  @ApiOkResponse({ type: ReceivedPackageListView })
  @ApiProblems('bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() page: PageQuery): Promise<ReceivedPackageListView> {
    return this.inbox.list(caller, page);
  }

  /** Decrypts a package that has not been accepted or declined yet. */
  @Get('referral-packages/:inboxId')
  @Allows('referral.read-package')
  @ApiOkResponse({ type: OpenedPackageView })
  @ApiProblems('not-found', 'package-state', 'package-sender-unknown')
  read(@CurrentCaller() caller: Caller, @Param('inboxId', UuidPipe) inboxId: string): Promise<OpenedPackageView> {
    return this.inbox.read(caller, inboxId);
  }

  /** Declines a package, or accepts it and opens one referral. */
  @Post('referral-packages/:inboxId/answer')
  @Allows('referral.answer-package')
  @Idempotent()
  @ApiCreatedResponse({ type: ReceivedPackageView })
  @ApiProblems('not-found', 'package-state', 'package-sender-unknown')
  answer(
    @CurrentCaller() caller: Caller,
    @Param('inboxId', UuidPipe) inboxId: string,
    @Body() { answer }: PackageAnswerDto,
  ): Promise<ReceivedPackageView> {
    return this.inbox.answer(caller, inboxId, answer);
  }

  /** Signs the acceptance or refusal of a package and delivers it to the sender. */
  @Post('referral-packages/:inboxId/deliveries')
  @Allows('referral.answer-package')
  @Idempotent()
  @ApiCreatedResponse({ type: AnswerDeliveryView })
  @ApiProblems('not-found', 'package-state', 'recipient-unknown', 'package-not-delivered')
  deliverAnswer(
    @CurrentCaller() caller: Caller,
    @Param('inboxId', UuidPipe) inboxId: string,
    @Body() { channel }: PackageDeliveryDto,
  ): Promise<AnswerDeliveryView> {
    return this.inbox.deliverAnswer(caller, inboxId, channel);
  }
}
