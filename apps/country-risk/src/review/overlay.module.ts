import { Module } from '@nestjs/common';
import { AuthorityStates } from './authority-states.service.js';

@Module({ providers: [AuthorityStates], exports: [AuthorityStates] })
export class OverlayModule {}
