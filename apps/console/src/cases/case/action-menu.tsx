import { Button, UnstyledButton } from '@mantine/core';
import { ChevronDown } from 'lucide-react';
import { useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';

interface Props<Action> {
  readonly label: string;
  readonly actions: readonly { readonly value: Action; readonly label: string }[];
  readonly onChoose: (action: Action) => void;
}

/** A button that expands a list of actions in place, so that the case page needs no positioning library. */
export function ActionMenu<Action extends string>({ label, actions, onChoose }: Props<Action>) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setOpen(false);
    button.current?.focus();
  };
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (key === 'Escape') close();
  };
  return (
    <div>
      <Button
        ref={button}
        variant="default"
        rightSection={<ChevronDown />}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        onKeyDown={onKeyDown}
      >
        {label}
      </Button>
      {isOpen && (
        <ul className="action-menu">
          {actions.map((action) => (
            <li key={action.value}>
              <UnstyledButton
                value={action.value}
                onKeyDown={onKeyDown}
                onClick={() => {
                  close();
                  onChoose(action.value);
                }}
              >
                {action.label}
              </UnstyledButton>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
