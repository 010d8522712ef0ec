# yaml-language-server: $schema=../codes.schema.json
# Names that publishers use beside those of ISO 3166-1, matched to the letter. One destination can be several countries: its value counts
# for each. A part of a country has no code of its own and is left out (null). An ambiguous name is refused wherever a source does not say
# itself what it means by it.
ambiguous: [Congo, Korea, Micronesia, Virgin Islands, Saint Martin, St Martin, Macedonia, Yugoslavia]
codes:
  'Antarctica/British Antarctic Territory': AQ
  'Azores': null
  'Bolivia': BO
  'Bolivia (Plurinational State of)': BO
  'Bonaire': BQ
  'Bonaire/St Eustatius/Saba': BQ
  'British Virgin Islands': VG
  'Brunei': BN
  'Burma': MM
  'Burma (Myanmar)': MM
  'Canary Islands': null
  'Cape Verde': CV
  'China - Hong Kong / Macao': [HK, MO]
  'Congo (Republic of)': CG
  'Congo, Democratic Republic of (DRC)': CD
  'Cook Islands, Tokelau and Niue': [CK, TK, NU]
  "Cote d'Ivoire": CI
  'Curacao': CW
  'Czech Republic': CZ
  "Côte d'Ivoire (Ivory Coast)": CI
  'DR Congo': CD
  'DR Congo (Zaire)': CD
  'Dem. Rep. of the Congo': CD
  "Democratic People's Republic of Korea": KP
  'Democratic Republic of Congo': CD
  'Democratic Republic of Congo (Kinshasa)': CD
  'Democratic Republic of the Congo': CD
  'Democratic Republic of the Congo (D.R.C.)': CD
  'Falkland Islands': FK
  'Federated States of Micronesia': FM
  'French West Indies': [GP, MQ, BL, MF]
  'Gambia, Republic of The': GM
  'Gambia, The': GM
  'Great Britain': GB
  'Iran': IR
  'Iran (Islamic Republic of)': IR
  'Islamic Republic of Iran': IR
  'Israel and Palestine': [IL, PS]
  'Israel and the Occupied Palestinian Territories': [IL, PS]
  'Israel, the West Bank and Gaza': [IL, PS]
  'Ivory Coast': CI
  'Kingdom of eSwatini (Swaziland)': SZ
  "Korea, Democratic People's Republic of (North Korea)": KP
  'Korea, Republic of (South Korea)': KR
  'Kyrgyz Republic': KG
  'Kyrgyz Republic (Kyrgyzstan)': KG
  "Lao People's Dem. Rep.": LA
  'Laos': LA
  'Macau': MO
  'Madagascar (Malagasy)': MG
  'Micronesia (FSM)': FM
  'Micronesia (Federated States of)': FM
  'Moldova': MD
  'Myanmar (Burma)': MM
  'Myanmar/Burma': MM
  'Netherlands': NL
  'North Korea': KP
  "North Korea (Democratic People's Republic of Korea)": KP
  'North Macedonia, Republic of': MK
  'Northern Marianas': MP
  'Palestine': PS
  'Pitcairn Island': PN
  'Republic of Congo': CG
  'Republic of Congo (Brazzaville)': CG
  'Republic of Korea': KR
  'Republic of Moldova': MD
  'Republic of the Congo': CG
  'Reunion': RE
  'Russia': RU
  'Russia (Soviet Union)': RU
  'Saba': BQ
  'Saint Tome (Sao Tome) and Principe': ST
  'Saint Vincent & the Grenadines': VC
  'Saint Vincent and The Grenadines': VC
  'Saint-Barthélemy': BL
  'Saint-Pierre-et-Miquelon': PM
  'Sint Eustatius': BQ
  'Sint Maarten': SX
  'Slovak Republic (Slovakia)': SK
  'Solomon Is.': SB
  'Solomon Island': SB
  'South Korea': KR
  'South Korea (Republic of Korea)': KR
  'St Helena, Ascension and Tristan da Cunha': SH
  'St Kitts and Nevis': KN
  'St Lucia': LC
  'St Maarten': SX
  'St Martin and St Barthélemy': [MF, BL]
  'St Pierre & Miquelon': PM
  'St Vincent and the Grenadines': VC
  'St. Kitts and Nevis': KN
  'St. Lucia': LC
  'St. Vincent and the Grenadines': VC
  'State of Palestine': PS
  'Swaziland': SZ
  'Syria': SY
  'Syrian Arab Rep.': SY
  'São Tomé and Principe': ST
  'Taiwan': TW
  'Tanzania': TZ
  'The Bahamas': BS
  'The Democratic Republic of Congo': CD
  'The Gambia': GM
  'The Kyrgyz Republic': KG
  'The Republic of North Macedonia': MK
  'The former Yugoslav Republic of Macedonia': MK
  'Timor-Leste (East Timor)': TL
  'Turkey': TR
  'Türkiye (Turkey)': TR
  'USA': US
  'United Kingdom': GB
  'United Republic of Tanzania': TZ
  'United States': US
  'United States of America (USA)': US
  'Venezuela': VE
  'Venezuela (Bolivarian Republic of)': VE
  'Vietnam': VN
  'Virgin Islands (UK)': VG
  'Virgin Islands (US)': VI
  'Yemen (North Yemen)': YE
  'Zimbabwe (Rhodesia)': ZW
