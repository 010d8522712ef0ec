import { Controller, Get } from '@nestjs/common';
import { ApiExcludeController } from '@nestjs/swagger';
import { Public } from '@safeguard/identity';
import { Contacts } from './contacts.js';

/**
 * Serves the duty numbers to the gateway, which shows them while intake does not respond. The gateway does not expose this endpoint
 * publicly.
 */
@ApiExcludeController()
@Controller('api/duty-numbers')
export class DutyNumbersController {
  constructor(private readonly contacts: Contacts) {}

  @Get()
  @Public()
  list(): Record<string, string> {
    return Object.fromEntries(this.contacts.dutyNumbers());
  }
}
