import { Button } from '@mantine/core';
import { useState } from 'react';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import SafetyPlan from '../safety-plan/safety-plan.js';
import { TaskForm } from './task-form.js';
import { holds } from './tasks.js';

/** A task that contains the safety plan. The plan is written here, unless the office attaches its own form. */
export function SafetyPlanTask(props: ComponentProps<typeof TaskForm>) {
  const { t } = useTranslation('safety-plan');
  const { planned, task, onSaved } = props;
  const [isAttaching, setAttaching] = useState(false);
  const plan = task.parts.find((part) => holds(part, 'EV-02'));
  const others = task.parts.filter((part) => part !== plan);
  const isLast = others.every(({ document }) => document === null || document.state === 'on-file');
  const lacksContent = task.status !== 'done' && planned.reasons.includes('G-15') && planned.reasons.includes('EV-02');
  return (
    <>
      <Button variant="default" w="fit-content" onClick={() => setAttaching(!isAttaching)}>
        {t(isAttaching ? 'write' : 'attach')}
      </Button>
      {!isAttaching && (
        <SafetyPlan planned={planned} isNeeded={plan?.document?.state !== 'on-file' || lacksContent} {...(isLast && { onSaved })} />
      )}
      {(isAttaching || others.length > 0) && <TaskForm {...props} task={isAttaching ? task : { ...task, parts: others }} />}
    </>
  );
}
