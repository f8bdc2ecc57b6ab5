/** The chunk that a newcomer downloads while the join's round trips leave the line idle. */
export * from '../../../../renderer/group-screens.ts';
export { InstallMenuItem } from './install-menu-item.tsx';
