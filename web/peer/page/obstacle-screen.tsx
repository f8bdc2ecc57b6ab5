/** Says why the chat cannot run in this tab, and offers a remedy. */
import type { ReactElement } from 'react';
import { Button } from '../../../renderer/ui/button.tsx';
import { pageTexts } from '../i18n/texts.ts';
import type { TabObstacle } from '../messages.ts';
import { CopyLinkButton } from './copy-link-button.tsx';
import './screens.css';

interface Props {
  readonly obstacle: TabObstacle;
  readonly onContinue: () => void;
}

export function ObstacleScreen({ obstacle, onContinue }: Props): ReactElement {
  const { action, text, title } = pageTexts().obstacles[obstacle.kind];
  return (
    <main className="page-screen">
      <h1>{title}</h1>
      <p>{text}</p>
      <Button look="primary" onClick={onContinue}>
        {action}
      </Button>
      {obstacle.kind === 'no-storage' && <CopyLinkButton />}
      {'reason' in obstacle && <small>{obstacle.reason}</small>}
    </main>
  );
}
