/**
 * Whether two names look the same though their letters differ: the Cyrillic “а” stands in place of a Latin one, or a
 * mathematical letter. Only for comparing: nobody is shown the result. Pure.
 */

/**
 * Signs that look alike in many fonts; the first of each group stands for the others. They are facts of Unicode's
 * list of confusables (UTS #39, `confusables.txt`, version 14): those between single letters of alphabets that people
 * write their names in today, with the apostrophes, hyphens and brackets that names have.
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
      return others.map((sign) => [sign, first] as const);
    }),
);

/** Letters of another style, which Unicode calls the same: mathematical, of full width, Roman numerals, ligatures. */
const STYLED = /[\u{1d400}-\u{1d7ff}\uff01-\uff5e\u2100-\u2138\u2160-\u217f\ufb00-\ufb06]/gu;

/** The same for names that look the same. */
export function lookOf(name: string): string {
  const plain = name.replaceAll(STYLED, (sign) => sign.normalize('NFKC')).normalize('NFD');
  return Array.from(plain, (sign) => FIRST_OF_GROUP.get(sign) ?? sign).join('');
}
