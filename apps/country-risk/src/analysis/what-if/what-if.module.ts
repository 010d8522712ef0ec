import { Module } from '@nestjs/common';
import { OverlayModule } from '../../review/overlay.module.js';
import { ReviewModule } from '../../review/review.module.js';
import { WhatIfController } from './what-if.controller.js';
import { WhatIfService } from './what-if.service.js';

@Module({ imports: [OverlayModule, ReviewModule], controllers: [WhatIfController], providers: [WhatIfService] })
export class WhatIfModule {}
