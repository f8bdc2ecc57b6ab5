/**
 * Homoglyph detection for display names, such as a Cyrillic “а” or a mathematical letter in place of a Latin one. The
 * result is only for comparison and is never displayed.
 */

/**
 * Groups of confusable characters; the first of each group represents the others. Taken from Unicode's confusables (UTS
 * #39, `confusables.txt`, version 14): the single letters of scripts used in names today, plus the apostrophes, hyphens
 * and brackets that names contain.
 */
const GROUPS = `
OΟОՕꓳ0 lI1|ƖǀΙІӀӏꓲ 2ꝚƧꙄ 3ꞫȜƷꝪЗӠ 4Ꮞ 5Ƽ 6бᏮ 8ȣȢ 9Ꝯ
AΑАᎪꓮ BꞴΒВᏴꓐ CϹСᏟꓚ DᎠꓓ EΕЕᎬꓰ FꞘϜꓝ GԌᏀᏳꓖ HΗНᎻꓧ JꞲͿЈᎫꓙ KΚКᏦꓗ LᏞꓡ MΜϺМᎷꓟ NΝꓠ PΡРᏢꓑ RƦᎡᏒꓣ
SЅՏᏕᏚꓢ TΤТᎢꓔ UՍꓴ VѴᏙꓦ WԜᎳᏔꓪ XꞳΧХꓫ YΥУҮᎩᎽꓬ ZΖᏃꓜ
aɑαа bƄЬᏏ cᴄϲсꮯ dԁᏧꓒ eꬲеҽ fꬵꞙẝք gɡᶃƍց hһհᏂ iıɪɩιіꙇꭵᎥ jϳј nոռ oᴏᴑꬽοσоჿօ pρϱр qԛգզ rꭇꭈᴦгꮁ sꜱƽѕꮪ
uꞟᴜꭎꭒʋυս vᴠνѵꮩ wɯᴡѡԝաꮃ xх yɣᶌʏỿꭚγуүყ zᴢꮓ
ßꞵβᏰ þƿϸ ÞϷ ĸᴋκкꮶ ƅьꮟ ƆↃϽꓛ Ǝꓱ ƏӘ ƐԐᏋ ƨᴤꙅ ƩΣ ǝəә ȝʒꝫӡჳ ɅΛЛꓥ ʌᴧ ɔↄᴐͻ ɜᴈз ɢԍꮐᏻ ɰպ ɸφф ʍᴍмꮇ ʙвᏼ ʜнꮋ
ΓГᎱ ΠП πᴨп ΦФՓ ΨѰ ψѱ χꭓꭕ ωꞷꙍ ИͶ ᴎͷи лᴫ ᴙя ᴛτтꭲ ẟδծ ꞒЄ ꞓɛεєԑꮛ
一ー 二ニ 八ハ 力カ 卜ト 口ロ 夕タ 工エ へヘ \u06a9\u0643 \u06cc\u064a\u0649
'’‘ʼʻʹ′´\` -‐‑‒–− (❨❲〔 )❩❳〕
`;

const FIRST_OF_GROUP: ReadonlyMap<string, string> = new Map(
  GROUPS.trim()
    .split(/\s+/)
    .flatMap((group) => {
      const [first = '', ...others] = group;
      return others.map((character) => [character, first] as const);
    }),
);

/** Compatibility variants of letters: mathematical, full-width, Roman numerals, ligatures. */
const STYLED = /[\u{1d400}-\u{1d7ff}\uff01-\uff5e\u2100-\u2138\u2160-\u217f\ufb00-\ufb06]/gu;

/** The name's skeleton, which is equal for confusable names. */
export function skeletonOf(name: string): string {
  const plain = name
    .replaceAll(STYLED, (character) => character.normalize('NFKC'))
    .normalize('NFD');
  return Array.from(plain, (character) => FIRST_OF_GROUP.get(character) ?? character).join('');
}
