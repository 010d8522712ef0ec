import { Controller, Get, Param, Res } from '@nestjs/common';
import { ApiExcludeController } from '@nestjs/swagger';
import { Public } from '@safeguard/identity';
import { Problem } from '@safeguard/platform';
import type { FastifyReply } from 'fastify';
import { Assets } from './assets.loader.js';

/** Serves the pages' styles and scripts, which are never loaded from elsewhere. */
@ApiExcludeController()
@Controller('assets')
export class AssetsController {
  constructor(private readonly assets: Assets) {}

  @Get(':name')
  @Public()
  async read(@Param('name') name: string, @Res() reply: FastifyReply): Promise<void> {
    const asset = this.assets.named(name);
    if (asset === undefined) throw new Problem('not-found', 404, 'This resource does not exist, or you do not have access to it.');
    await reply.headers({ 'content-type': asset.type, 'cache-control': 'public, max-age=3600' }).send(asset.content);
  }
}
