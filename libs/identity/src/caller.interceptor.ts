import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import type { Observable } from 'rxjs';
import type { IdentifiedRequest } from './access.decorators.js';
import type { Caller } from './caller.js';

/** Lets a service record something about the signed-in caller before the handler runs. */
export abstract class CallerInterceptor implements NestInterceptor {
  protected abstract onCaller(caller: Caller): Promise<void>;

  async intercept(context: ExecutionContext, next: CallHandler): Promise<Observable<unknown>> {
    const caller = context.getType() === 'http' ? context.switchToHttp().getRequest<IdentifiedRequest>().caller : undefined;
    if (caller !== undefined) await this.onCaller(caller);
    return next.handle();
  }
}
