import { Body, Controller, Get, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ComplaintReader } from './complaint-reader.service.js';
import {
  ComplaintClosingDto,
  ComplaintEntriesQuery,
  ComplaintIdView,
  ComplaintListView,
  ComplaintQuery,
  ComplaintReceiptView,
  ComplaintView,
  NewComplaintDto,
  NewComplaintEntryDto,
} from './complaint.dto.js';
import { ComplaintService } from './complaint.service.js';

/** Serves complaints and urgent requests. Only monitors of the complaints body have access. */
@Controller('api/complaints')
export class ComplaintController {
  constructor(
    private readonly reader: ComplaintReader,
    private readonly complaints: ComplaintService,
  ) {}

  /** Lists your organisation's urgent requests and then its complaints, newest first, with one entry for each card. */
  @Get()
  @Allows('complaint.read')
  @ApiOkResponse({ type: ComplaintListView })
  @ApiProblems('invalid-fields', 'bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() query: ComplaintQuery): Promise<ComplaintListView> {
    return this.reader.list(caller, query);
  }

  /** Returns the complaint with a page of its entries, oldest first. All pages together fulfil the sender's data access request. */
  @Get(':complaintId')
  @Allows('complaint.read')
  @ApiOkResponse({ type: ComplaintView })
  @ApiProblems('not-found', 'invalid-fields', 'bad-cursor')
  read(
    @CurrentCaller() caller: Caller,
    @Param('complaintId', UuidPipe) complaintId: string,
    @Query() query: ComplaintEntriesQuery,
  ): Promise<ComplaintView> {
    return this.reader.read(caller, complaintId, query);
  }

  /** Records a complaint that came by telephone. */
  @Post()
  @Allows('complaint.handle')
  @Idempotent()
  @ApiCreatedResponse({ type: ComplaintIdView })
  @ApiProblems('invalid-fields')
  take(@CurrentCaller() caller: Caller, @Body() dto: NewComplaintDto): Promise<ComplaintIdView> {
    return this.complaints.take(caller, dto);
  }

  /** Issues a receipt for the sender. Any earlier receipt stops working. */
  @Post(':complaintId/receipt')
  @Allows('complaint.handle')
  @ApiCreatedResponse({ type: ComplaintReceiptView })
  @ApiProblems('not-found')
  issueReceipt(@CurrentCaller() caller: Caller, @Param('complaintId', UuidPipe) complaintId: string): Promise<ComplaintReceiptView> {
    return this.complaints.issueReceipt(caller, complaintId);
  }

  /** Adds a reply, an internal note, or the person's consent to passing information on. */
  @Post(':complaintId/entries')
  @Allows('complaint.handle')
  @Idempotent()
  @ApiCreatedResponse({ type: ComplaintIdView })
  @ApiProblems('not-found', 'invalid-fields')
  add(
    @CurrentCaller() caller: Caller,
    @Param('complaintId', UuidPipe) complaintId: string,
    @Body() dto: NewComplaintEntryDto,
  ): Promise<ComplaintIdView> {
    return this.complaints.add(caller, complaintId, dto);
  }

  /** Retracts a reply, note or consent. */
  @Post(':complaintId/entries/:entryId/retraction')
  @Allows('complaint.handle')
  @Idempotent()
  @ApiCreatedResponse({ type: ComplaintIdView })
  @ApiProblems('not-found')
  retract(
    @CurrentCaller() caller: Caller,
    @Param('complaintId', UuidPipe) complaintId: string,
    @Param('entryId', UuidPipe) entryId: string,
  ): Promise<ComplaintIdView> {
    return this.complaints.retract(caller, complaintId, entryId);
  }

  /** Closes the complaint with an outcome. */
  @Post(':complaintId/closing')
  @Allows('complaint.handle')
  @Idempotent()
  @ApiCreatedResponse({ type: ComplaintIdView })
  @ApiProblems('not-found', 'invalid-fields', 'complaint-closed', 'complaint-needs-consent')
  close(
    @CurrentCaller() caller: Caller,
    @Param('complaintId', UuidPipe) complaintId: string,
    @Body() dto: ComplaintClosingDto,
  ): Promise<ComplaintIdView> {
    return this.complaints.close(caller, complaintId, dto);
  }
}
