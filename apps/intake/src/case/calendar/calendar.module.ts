import { Module } from '@nestjs/common';
import { CalendarConsumer } from './calendar.consumer.js';
import { CalendarService } from './calendar.service.js';

@Module({ controllers: [CalendarConsumer], providers: [CalendarService] })
export class CalendarModule {}
