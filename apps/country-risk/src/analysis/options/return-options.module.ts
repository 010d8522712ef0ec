import { Module } from '@nestjs/common';
import { ReviewModule } from '../../review/review.module.js';
import { WaysController } from './ways.controller.js';

@Module({ imports: [ReviewModule], controllers: [WaysController] })
export class ReturnOptionsModule {}
