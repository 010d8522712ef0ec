import { Body, Controller, Headers, Query, Req, Res } from '@nestjs/common';
import { caseNumberOf } from '@safeguard/contracts';
import { CurrentCaller, OrganisationNames } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { chooseLanguage, PublicPageQuery, sendPage } from '@safeguard/pages';
import type { LanguageRequest } from '@safeguard/pages';
import { CaseRef } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { ConsentFormService } from '../consent-form/consent-form.service.js';
import { InterviewForm } from './interview-form.service.js';
import type { Visit } from './interview-form.service.js';
import { InterviewPage, InterviewPost, postedBody } from './interview-page.decorator.js';

/** Serves the interview's form and the consent form to signed-in users. */
@Controller('api/returns/:caseRef')
export class InterviewFormController {
  constructor(
    private readonly form: InterviewForm,
    private readonly consentForm: ConsentFormService,
    private readonly organisationNames: OrganisationNames,
  ) {}

  /** Shows the interview's form, with the user's draft or last answers. */
  @Read('interview/form', { right: 'return.interview', problems: ['not-submitted'] })
  @InterviewPage('The form')
  async show(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() _query: PublicPageQuery,
    @Req() request: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<string> {
    return sendPage(reply, await this.form.show(this.visitOf(caller, caseRef, request)));
  }

  /** Saves or files the interview's form. Programs use `POST …/interview` instead. */
  @Action('interview/form', { right: 'return.interview', status: 200, idempotent: false, problems: ['not-submitted', 'case-ended'] })
  @InterviewPost()
  async post(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() _query: PublicPageQuery,
    @Req() request: FastifyRequest,
    @Headers('content-type') contentType: string,
    @Body() body: unknown,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<string> {
    return sendPage(reply, await this.form.post(this.visitOf(caller, caseRef, request), postedBody(body), contentType));
  }

  /** Shows the blank consent form with its privacy notice, to print. The default language is the person's. */
  @Read('consent-form', { right: 'return.consent', problems: ['not-submitted'] })
  @InterviewPage('The consent form')
  showConsentForm(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() _query: PublicPageQuery,
    @Req() request: FastifyRequest,
  ): Promise<string> {
    return this.consentForm.page(caller, caseRef, request);
  }

  private visitOf(caller: Caller, caseRef: string, reader: LanguageRequest): Visit {
    return {
      caller,
      caseRef,
      language: chooseLanguage(reader),
      head: { caseNumber: caseNumberOf(caseRef) },
      issuer: { name: caller.name, organisation: this.organisationNames.labelOf(caller.organisation) },
      consentFormPath: `/api/returns/${caseRef}/consent-form`,
      casePath: `/returns/${caseRef}`,
    };
  }
}
