/** For memoised components and values that hold texts. */
import { catalogueLanguage, type Language } from '../../shared/i18n/texts.ts';
import { useChat } from '../store/store-context.tsx';

/** The language of `t`. A change re-renders the caller. */
export function useLanguage(): Language {
  return useChat(() => catalogueLanguage);
}
