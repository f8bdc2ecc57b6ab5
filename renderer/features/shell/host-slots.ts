/** The places in a group's screen that the host can fill. */
import { createContext, type ReactNode } from 'react';

/** A hint from the host, such as a browser's prompt to enable notifications. It is a banner. */
export const HostHint = createContext<ReactNode>(null);

/** Whether the user has gone back from the conversation to the list of groups. Read by {@link HostHint}. */
export const IsConversationCovered = createContext(false);

/** Extra items for the header's menu. The web app provides its “Add to Home Screen” here. */
export const HostMenuItems = createContext<ReactNode>(null);
