import { applyDecorators, Body, Controller, Header, Query, StreamableFile } from '@nestjs/common';
import { ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, PAGE_STYLE_HEADER, styleSource } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { maskedForReader } from '../vault/identity-vault/decrypted-texts.store.js';
import { DecisionDocumentQuery, DecisionDraftDto, DocumentFormatQuery } from './decision-document.dto.js';
import { DecisionDocumentService } from './decision-document.service.js';
import type { DecisionDocument } from './decision-document.service.js';
import { renderedAs } from './document-formats.js';
import { DOCUMENT_STYLE } from './document-style.js';
import { layOut } from './layout/layout.js';

const DOCX = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document';

const ProducesDocument = (): MethodDecorator =>
  applyDecorators(
    Header('cache-control', 'no-store'),
    Header(PAGE_STYLE_HEADER, styleSource(DOCUMENT_STYLE)),
    ApiProduces('text/html', DOCX),
    ApiOkResponse({ description: 'The decision document', schema: { type: 'string', format: 'binary' } }),
  );

async function fileOf(
  { content, copy }: DecisionDocument,
  { format = 'html', language = 'en' }: DocumentFormatQuery,
): Promise<StreamableFile> {
  const file = await renderedAs(format, layOut(await maskedForReader(content), copy, language));
  if (format === 'html') return new StreamableFile(file, { type: 'text/html; charset=utf-8' });
  const disposition = `attachment; filename="decision-${content.frame.caseNumber}.docx"`;
  return new StreamableFile(file, { type: DOCX, disposition });
}

@Controller('api/returns/:caseRef/decision-document')
export class DecisionDocumentController {
  constructor(private readonly documents: DecisionDocumentService) {}

  /**
   * Returns the reasoned decision, as HTML to print or as DOCX. The default is the proposal that awaits a second signature, or else the
   * newest decision. A monitor's copy has no identity.
   */
  @Read('', { right: 'return.decision-document', problems: ['nothing-to-tell'] })
  @ProducesDocument()
  async read(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Query() query: DecisionDocumentQuery): Promise<StreamableFile> {
    return fileOf(await this.documents.read(caller, caseRef, query.decision), query);
  }

  /** Returns the document that this decision would give, marked as a draft. Nothing is stored. */
  @Action('preview', { right: 'return.preview-decision', status: 200, idempotent: false, problems: ['not-submitted'] })
  @ProducesDocument()
  async preview(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() query: DocumentFormatQuery,
    @Body() draft: DecisionDraftDto,
  ): Promise<StreamableFile> {
    return fileOf(await this.documents.preview(caller, caseRef, draft), query);
  }
}
