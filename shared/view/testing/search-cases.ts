/** Search fixtures in many languages: a text, queries that match it, and queries that must not. */

interface Find {
  readonly language: string;
  readonly text: string;
  readonly found: readonly string[];
  /** Queries that must not match. */
  readonly other: readonly string[];
}

export const FINDS: readonly Find[] = [
  {
    language: 'German',
    text: 'Die Spülmaschinen sind voll große Töpfe',
    found: ['maschine', 'SPUL', 'grosse', 'GROẞE', '"töpfe"', 'sp'],
    other: ['"maschine"', 'maschinist', 'öp'],
  },
  {
    language: 'Danish',
    text: 'Rødgrød på Ærø',
    found: ['rodgrod', 'grød', 'ærø', 'aero'],
    other: ['grad'],
  },
  { language: 'Polish', text: 'Żółw jedzie do Łodzi', found: ['zolw', 'łodz', 'odzi'], other: [] },
  {
    language: 'Turkish',
    text: 'İstanbul’da IŞIK var',
    found: ['istanbul', 'ISTANBUL', 'ışık', 'isik', 'tanbul'],
    other: ['ısırık'],
  },
  {
    language: 'Arabic',
    text: 'ذهبت إلى المَدْرَسَة',
    found: ['المدرسة', 'مدرسة', 'الى'],
    other: ['مدرسون'],
  },
  { language: 'Hebrew', text: 'הלכתי לַסֵּפֶר', found: ['לספר', 'ספר', 'הל'], other: ['ספרים'] },
  {
    language: 'Hindi',
    text: 'दिन में विद्यालय',
    found: ['दिन', 'विद्या', 'द्यालय'],
    other: ['दीन', 'दन', 'विदयालय'],
  },
  {
    language: 'Thai',
    text: 'เดินไปในป่าใหญ่',
    found: ['ป่า', 'ในป่า', 'ใหญ่', 'ป'],
    other: ['ป้า', 'ปา'],
  },
  { language: 'Chinese', text: '昨天小明来了。', found: ['小明', '明', '小明来'], other: ['明小'] },
  {
    language: 'Japanese',
    text: 'パパとコーヒーを飲む',
    found: ['パパ', 'ﾊﾟﾊﾟ', 'コーヒー', '飲む'],
    other: ['ハハ', 'ババ'],
  },
  {
    language: 'Korean',
    text: '우리 고등학교에서',
    found: ['학교', '고', '고등하', '우리'],
    other: ['학고', '중학교'],
  },
  {
    language: 'emoji',
    text: 'Heute 🎉🎉 mit 👩🏽‍💻 und ❤️',
    found: ['🎉', '❤', '👩‍💻', '👩', '"🎉 🎉 mit"'],
    other: ['💔', '👨'],
  },
  {
    language: 'invisible signs',
    text: 'Donau\u00addampf\u00adschiff',
    found: ['donaudampfschiff', 'dampf', 'naudam'],
    other: ['donau dampfer'],
  },
];

const LETTERS = new Intl.Segmenter(undefined, { granularity: 'grapheme' });

/** All trigrams within the words of a text, counted in grapheme clusters. */
export function partsOf(text: string): readonly string[] {
  return (text.replaceAll('\u00ad', '').match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).flatMap((word) => {
    const letters = Array.from(LETTERS.segment(word), ({ segment }) => segment);
    return letters.slice(2).map((_, i) => letters.slice(i, i + 3).join(''));
  });
}
