/**
 * Generated people for measuring identity matching. Nobody here is real, and the frequencies and error rates are a model's estimates.
 * Names are listed most frequent first and drawn by Zipf's law. Unlisted names are built from syllables.
 */

/** Mulberry32. */
export function randomFrom(seed) {
  let state = seed;
  const next = () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
  const below = (count) => Math.floor(next() * count);
  const words = (list) => list.trim().split(/\s+/);
  return {
    below,
    chance: (probability) => next() < probability,
    any: (list) => words(list)[below(words(list).length)],
    zipf(list, exponent = 0.7) {
      const weights = words(list).map((_, rank) => (rank + 1) ** -exponent);
      let left = next() * weights.reduce((sum, weight) => sum + weight);
      return words(list).find((_, rank) => (left -= weights[rank]) < 0) ?? words(list)[0];
    },
  };
}

const ARABIC_MEN = `Mohammed Ahmed Ali Mahmoud Hassan Ibrahim Omar Khaled Hussein Abdullah Yusuf Mustafa Osman Said Saleh Abdulrahman Tariq Walid
  Jamal Nasser Faisal Bilal Hamza Idris Yasser Samir Adel Bashir Fouad Rashid Sharif Majid Anwar Ziad Munir Qasim Jaber Haitham Nabil Talal`;
const CHINESE_SYLLABLES = `wei fang min jing li na qiang lei jun yan yong jie tao ming chao xia ping hui ying hua mei xiu ling xin yu hong lan juan
  gang bo bin hao kai peng fei qing rong shan ting wen xue yun zhen zhi chun dan feng hai jian jin lin ning qian shu xiao yue`;

/** `name` draws given and family name. `spellings`: how another office may write it. `firstOfJanuary`: the share of unknown birthdays. */
export const TRADITIONS = {
  Vietnamese: {
    firstOfJanuary: 0.03,
    spellings: [
      [/[\u0300-\u036f]/g, ''],
      [/y\b/, 'i'],
      [/Ph/, 'F'],
      [/^(\S+) (\S+)$/, '$1$2'],
    ],
    name: (r) => ({
      family: r
        .zipf('Nguyễn Trần Lê Phạm Hoàng Phan Vũ Đặng Bùi Đỗ Hồ Ngô Dương Lý Đinh Trương Đào Đoàn Trịnh Cao Tạ Lưu Thái Châu', 1.3)
        .normalize('NFD'),
      given: (r.chance(0.6)
        ? `${r.chance(0.8) ? 'Thị' : r.any('Ngọc Thu Thanh Kim')} ${r.chance(0.25) ? `${r.any('Ngọc Thu Thanh Kim Mỹ Bích')} ` : ''}${r.zipf('Hương Lan Hoa Linh Trang Thủy Hằng Hà Mai Nga Thảo Phương Hạnh Hiền Yến Loan Liên Oanh Nhung Huệ Tuyết Dung Vân Ngân Quỳnh Diệp Trâm Uyên Xuyến Nguyệt Giang Thắm Châu Vy Nhi', 0.5)}`
        : `${r.chance(0.6) ? 'Văn' : r.any('Đức Hữu Minh Quang Xuân Công')} ${r.zipf('Hùng Dũng Tuấn Nam Sơn Hải Long Cường Thắng Trung Minh Thành Hiếu Phong Khoa Bình Tùng Kiên Lộc Phúc Toàn Vinh Khánh Đạt Nghĩa', 0.5)}`
      ).normalize('NFD'),
    }),
  },
  Nigerian: {
    firstOfJanuary: 0.1,
    spellings: [
      [/our\b/, 'or'],
      [/sh/, 's'],
      [/Oluwa/, 'Olu'],
      [/gh/, 'g'],
      [/(.)\1/, '$1'],
      [/ie\b/, 'e'],
      [/u\b/, 'ou'],
    ],
    name: (r) => ({
      given: [
        r.zipf(
          'Blessing Joy Faith Grace Mercy Precious Emmanuel Favour Esther Mary Patience John Gift Samuel Peace Happy Godwin Sandra Jennifer Loveth Sunday Beauty Queen Juliet Kelvin Lucky Rita Stella Tina Osas Comfort Evelyn Festus Gloria',
        ),
        ...(r.chance(0.5)
          ? [
              r.zipf(
                'Ngozi Chioma Osagie Efosa Oluwaseun Adaeze Itohan Osarugue Eghosa Ifeoma Temitope Folashade Nkechi Isoken Ivie Uyi Amaka Chinedu Abiola Omolara',
              ),
            ]
          : []),
      ].join(' '),
      family: r.chance(0.45)
        ? r.zipf(
            'Okafor Eze Okoro Bello Ojo Adeyemi Musa Okeke Nwosu Obi Lawal Osagie Omoregie Igbinedion Idahosa Aigbe Edokpolor Ogbeide Osayande Iyamu Asemota Erhabor Ighodaro Omoruyi',
          )
        : r.any('Ade Olu Oko Nwa Igbi Omo Osa Eghe Aki Ogun Ume Ehi') +
          r.any('ba de la ro ke no gi su fe wa') +
          r.any('yo le mi nde kwu sa gie for wole bor'),
    }),
  },
  Albanian: {
    firstOfJanuary: 0.01,
    spellings: [
      [/xh/, 'dj'],
      [/ë/g, 'e'],
      [/ç/i, 'ch'],
      [/j/, 'y'],
      [/q/, 'k'],
      [/ll/, 'l'],
      [/sh/, 's'],
      [/Gj/, 'Dj'],
    ],
    name: (r) => ({
      given: r.zipf(
        'Elona Arben Mimoza Ilir Lindita Altin Valbona Besnik Drita Fatmir Anxhela Klodiana Erion Blerina Gëzim Majlinda Ermal Albana Dritan Entela Shpëtim Rudina Florjan Jonida Xhesika Armando Enkeleda Ledion Marsela Sokol Denisa Bujar Fjolla Kujtim Teuta Luljeta Arta Genci',
        0.5,
      ),
      family: r.chance(0.5)
        ? r.zipf(
            'Hoxha Shehu Prifti Çela Leka Dervishi Hysa Rama Dibra Abazi Sinani Gjoni Kola Kurti Marku Gjoka Muça Hoxhaj Toska Duka Basha Koçi Bardhi Halili Meta Lleshi Doda Balla',
          )
        : r.any('Bra Kra Gje Mu Sha Le Xha Za Ve To Qe Pa') + r.any('him ll sh r k z m nd') + r.any('aj i a ari olli ushi'),
    }),
  },
  Arabic: {
    firstOfJanuary: 0.15,
    spellings: [
      [/Mohammed/, 'Muhammad'],
      [/Osman/, 'Uthman'],
      [/ou/, 'u'],
      [/ed\b/, 'ad'],
      [/ei/, 'ay'],
      [/Al-/, 'El '],
      [/Al-/, 'Al'],
      [/sh/, 'ch'],
      [/Q/, 'K'],
      [/J/, 'G'],
      [/a\b/, 'ah'],
      [/i(?=\w\b)/, 'ee'],
      [/Abdul/, 'Abd al-'],
      [/(.)\1/, '$1'],
    ],
    name: (r) => ({
      given: `${r.chance(0.5) ? r.zipf(ARABIC_MEN, 0.9) : r.zipf('Fatima Aisha Maryam Amina Zainab Khadija Sara Nour Layla Huda Salma Samira Nadia Iman Rania Asma Hanan Wafa Dalia Rasha Ghada Sawsan Najwa Bushra')} ${r.zipf(ARABIC_MEN, 0.9)}`,
      family: r.chance(0.5)
        ? r.zipf(ARABIC_MEN, 0.9)
        : `${r.chance(0.6) ? 'Al-' : ''}${r.zipf('Masri Haddad Khatib Najjar Shami Hamwi Jabouri Tamimi Dulaimi Sabbagh Halabi Qaisi Zoubi Hariri Bakri Rifai Mansour Darwish Khoury Awad Shaheen Barakat Jaradat Obeidi', 0.4)}`,
    }),
  },
  Romanian: {
    firstOfJanuary: 0.005,
    spellings: [
      [/ș/, 'sh'],
      [/ț/, 'ts'],
      [/[ăâ]/g, 'a'],
      [/c(?=[aour])/, 'k'],
      [/Gh/, 'G'],
      [/x/, 'ks'],
      [/ia\b/, 'iya'],
      [/ /, '-'],
    ],
    name: (r) => {
      const pool = r.chance(0.65)
        ? 'Maria Elena Ana Ioana Andreea Mihaela Cristina Alexandra Daniela Gabriela Alina Nicoleta Florentina Georgiana Roxana Simona Luminița Mădălina Loredana Ionela Larisa Bianca Denisa Ramona Cătălina Viorica'
        : 'Ion Gheorghe Vasile Andrei Alexandru Constantin Nicolae Florin Marian Adrian Ionuț Mihai Ștefan Cătălin Bogdan Costel Dumitru Sorin Viorel Răzvan';
      return {
        given: [...new Set([r.zipf(pool), ...(r.chance(0.5) ? [r.zipf(pool)] : [])])].join(' '),
        family: r.chance(0.45)
          ? r.zipf(
              'Popa Popescu Pop Radu Dumitru Stan Stoica Gheorghe Matei Rusu Ciobanu Ionescu Munteanu Marin Moldovan Lungu Șerban Lăcătuș Căldăraru Dinu Ilie Toma Oprea Neagu Sandu Țurcan',
              0.5,
            )
          : r.any('Băl Cioc Dobr Grig Măr Nist Păun Rot Tăn Vlăd Zamf Bârs Cost Drăg') +
            r.any('an or ul ic ăș in') +
            r.any('escu eanu aru oiu u ache'),
      };
    },
  },
  Chinese: {
    firstOfJanuary: 0.01,
    spellings: [
      [/Wang/, 'Wong'],
      [/Zh/, 'Ch'],
      [/Chen/, 'Chan'],
      [/X/, 'Hs'],
      [/Li\b/, 'Lee'],
      [/(?<=[aeiou]|ng)(?=[bdfhjklmpqstwxyz][aeiouh])/, ' '],
      [/(?<=[aeiou]|ng)(?=[bdfhjklmpqstwxyz][aeiouh])/, '-'],
    ],
    name: (r) => ({
      family: r.zipf(
        'Wang Li Zhang Liu Chen Yang Huang Zhao Wu Zhou Xu Sun Ma Zhu Hu Guo He Lin Gao Luo Zheng Liang Xie Song Tang Han Feng Deng Cao Peng Zeng Xiao Tian Dong Pan Yuan Cai Jiang Yu Du Ye Cheng Su Lu Ding Ren Shen Yao',
      ),
      given: (r.zipf(CHINESE_SYLLABLES, 0.5) + (r.chance(0.7) ? r.zipf(CHINESE_SYLLABLES, 0.3) : '')).replace(/^./, (first) =>
        first.toUpperCase(),
      ),
    }),
  },
};

const two = (number) => String(number).padStart(2, '0');
const birthday = (r) => `${two(1 + r.below(12))}-${two(1 + r.below(28))}`;
const passport = (r) =>
  r.chance(0.5) ? { documents: [{ kind: 'passport', number: `P${String(10_000_000 + r.below(89_999_999))}` }] } : {};

/** Most are between 18 and 35. */
export function person(r, tradition) {
  const { name, firstOfJanuary } = TRADITIONS[tradition];
  const year = String(2009 - r.below(10) - r.below(10) - (r.chance(0.2) ? r.below(20) : 0));
  const birthDate = r.chance(0.02) ? year : `${year}-${r.chance(firstOfJanuary) ? '01-01' : birthday(r)}`;
  return { names: [name(r)], birthDate, ...passport(r) };
}

/** Between 10 and 17, mostly in their late teens. */
export function child(r, tradition) {
  const identity = person(r, tradition);
  return { ...identity, birthDate: String(2010 + Math.min(r.below(8), r.below(8))) + identity.birthDate.slice(4) };
}

/** The same child as an authority records an adult: born on 1 January, 18 to 20 years ago, and without a document number. */
export const asAdult = (r, tradition, { names: [name] }) => ({
  names: [nameAgain(r, tradition, name)],
  birthDate: `${String(2009 - r.below(3))}-01-01`,
});

/** Another person with the same family name and birth date. */
export function twinOf(r, tradition, { names: [{ given, family }], birthDate }) {
  for (;;) {
    const other = TRADITIONS[tradition].name(r).given;
    // Arabic twins share their father's name.
    const own = tradition === 'Arabic' ? `${other.split(' ')[0]} ${given.split(' ')[1]}` : other;
    if (own !== given) return { names: [{ given: own, family }], birthDate, ...passport(r) };
  }
}

function mistyped(r, text) {
  const at = 1 + r.below(text.length - 1);
  const [before, letter, after] = [text.slice(0, at), r.any('a e i o u n r s t l m h'), text.slice(at + 1)];
  return [
    before + after,
    before + letter + after,
    before + letter + text.slice(at),
    before + after.slice(0, 1) + text[at] + after.slice(1),
  ][r.below(4)];
}

function nameAgain(r, tradition, first) {
  const name = { ...first };
  for (const part of ['given', 'family']) {
    const possible = TRADITIONS[tradition].spellings.filter(([from]) => name[part].search(from) >= 0);
    if (possible.length > 0 && r.chance(0.35)) name[part] = name[part].replace(...possible[r.below(possible.length)]);
    if (r.chance(0.1)) name[part] = mistyped(r, name[part].normalize('NFC'));
  }
  if (r.chance(0.12)) name.given = name.given.split(' ').at(tradition === 'Vietnamese' ? -1 : 0);
  if (r.chance(0.02)) name.family = TRADITIONS[tradition].name(r).family;
  if (r.chance(0.1)) return { given: name.family, family: name.given };
  return r.chance(0.2) ? { full: `${name.family} ${name.given}` } : name;
}

function birthDateAgain(r, date) {
  const [year, month, day] = date.split('-');
  if (r.chance(0.02)) return String(Number(year) + 1 + r.below(3)) + date.slice(4);
  if (day === undefined) return date;
  if (Number(day) <= 12 && r.chance(0.1)) return `${year}-${day}-${month}`;
  if (r.chance(0.04)) return `${year}-${month}-${day[0]}${String(1 + r.below(8))}`;
  if (r.chance(0.06)) return r.chance(0.5) ? year : `${year}-01-01`;
  return r.chance(0.02) ? `${year}-${birthday(r)}` : date;
}

/** The same person as another office records them, without a document number. */
export const duplicateOf = (r, tradition, { names: [name], birthDate }) => ({
  names: [nameAgain(r, tradition, name)],
  birthDate: birthDateAgain(r, birthDate),
});
