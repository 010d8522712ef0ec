import { Controller, Get, Header } from '@nestjs/common';
import { ApiExcludeController } from '@nestjs/swagger';
import { Public } from '@safeguard/identity';
import type { RevocationDocument } from '@safeguard/identity';
import { RevokedAccounts } from './revocations.service.js';

/** This route is public like the signing keys, because services read both at the same address. It holds only digests of random ids. */
@ApiExcludeController()
@Controller('revocations')
export class RevocationsController {
  constructor(private readonly accounts: RevokedAccounts) {}

  @Get()
  @Public()
  @Header('cache-control', 'no-store')
  read(): Promise<RevocationDocument> {
    return this.accounts.document();
  }
}
