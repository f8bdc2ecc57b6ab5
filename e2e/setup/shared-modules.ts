/** Runs before each file on Node's own loader, which shares its modules with earlier files. One of them may have chosen a language or region, as an export does. */
import { setAppLanguage } from '../../shared/i18n/texts.ts';

setAppLanguage('en', 'en');
