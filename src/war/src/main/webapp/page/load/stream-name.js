/** Proposes a stream's name, which may only have ASCII characters, for a file's name in any script. */

const MAX_CHARACTERS = 60;

/** Cyrillic and Greek letters without their accents. Each is followed by its Latin spelling. */
const SPELLINGS = 'аa бb вv гg ґg дd ђdj еe єye жzh зz ѕdz иi іi јj кk лl љlj мm нn њnj оo пp рr сs тt ћc уu фf хkh цts чch џdz шsh щshch ъ ыy ь эe юyu яya αa βv γg δd εe ζz ηi θth ιi κk λl μm νn ξx οo πp ρr σs ςs τt υy φf χch ψps ωo';

const LATIN = new Map(SPELLINGS.split(' ').map(pair => [pair[0], pair.slice(1)]));

/**
 * Without dates and numbers, tomorrow's file has the name of today's. Letters that have no Latin
 * spelling give a short code, so that unrelated files do not end up in one stream.
 * @param {string} fileName
 */
export function streamFor(fileName) {
  const letters = [...fileName.replace(/(\.\w+)+$/, '').normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase()];
  const spelled = letters.map(letter => LATIN.get(letter) ?? letter).join('');
  const words = spelled.match(/[a-z]+/g)?.join('-').slice(0, MAX_CHARACTERS) ?? 'files';
  const code = spelled.match(/(?!\p{Script=Latin})\p{L}/gu)?.reduce((hash, letter) => (hash * 31 + (letter.codePointAt(0) ?? 0)) % 36 ** 4, 0);
  return code === undefined ? words : `${words}-${code.toString(36)}`;
}
