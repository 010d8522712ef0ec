import { Body, Controller, Get, Header, HttpCode, Param, Post } from '@nestjs/common';
import { ApiBody, ApiOkResponse, ApiParam } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { TaskAnswersBody, TaskListView, TaskSavedView } from './task.dto.js';
import { TaskService } from './task.service.js';

/** The work on a return as a task list. The tasks are defined in `apps/intake/rules/tasks.yaml`. */
@Controller('api/returns/:caseRef/tasks')
export class TaskController {
  constructor(private readonly tasks: TaskService) {}

  /** The tasks that apply to this return, with owner, status, dependencies, questions and documents. */
  @Get()
  @Allows('return.read-file')
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: TaskListView })
  @ApiProblems('not-found')
  list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<TaskListView> {
    return this.tasks.list(caller, caseRef);
  }

  /** Records a task's answers and documents atomically. Answers may also be sent before their document exists. */
  @Post(':taskId')
  @HttpCode(200)
  @Allows('return.revise')
  @Idempotent()
  @ApiParam({ name: 'taskId', example: 'legal' })
  @ApiBody({ type: TaskAnswersBody })
  @ApiOkResponse({ type: TaskSavedView })
  @ApiProblems(
    'invalid-fields',
    'not-found',
    'not-submitted',
    'revision-changed',
    'revision-required',
    'case-ended',
    'too-much-evidence',
    'senior-required',
    'word-of-the-person',
  )
  save(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Param('taskId') taskId: string,
    @IfMatch() revision: number,
    @Body() body: unknown,
  ): Promise<TaskSavedView> {
    return this.tasks.save(caller, { caseRef, revision }, taskId, body);
  }
}
