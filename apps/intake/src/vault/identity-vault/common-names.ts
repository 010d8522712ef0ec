/*
 * Name parts that many people share. The list is shipped, because counting the names on file would expose them.
 * It is model-written from general knowledge, not taken from a census. Spellings of one name are joined by `/`, the usual one first.
 * Blind-index tokens depend on it: a change needs a data migration that queues everybody in `person_to_index`.
 */

/** Particles and fixed middle names, which say almost nothing about a person's identity. */
export const PARTICLES = 'thi van al/el/ul bin/ben/ibn bint abu/abou de da del dos das la di von der kaur kumar kumari bibi begum';

/** Names held by roughly one in twenty people of a naming tradition, or more. */
export const VERY_COMMON_NAMES = `
  nguyen tran le pham hoang/huynh
  wang/wong li zhang liu chen/chan yang wei
  mohammed/muhammad/mohamed/mohammad/muhammed/mohamad/mehmet ahmed/ahmad/ahmet ali abdul/abd/abdel fatima/fatma
  maria ana elena ion singh khan kim park jose
`;

/** Names borne by roughly one in two hundred people, or more. */
export const COMMON_NAMES = `
  phan vu/vo dang bui do ho ngo duong ly dinh truong dao doan mai trinh lam luong
  anh lan huong hoa linh ngoc thu thuy trang hong hanh hang hien ha nga phuong thao yen minh thanh hung dung tuan nam son hai long
  quang duc huu xuan loan lien oanh nhung van hue tam cuong thang trung

  huang zhao wu zhou xu sun ma zhu hu guo he gao lin luo zheng liang xie song tang han feng deng cao peng zeng xiao tian dong yu
  fang na min jing qiang lei jun yong yan jie juan tao ming chao xia ping gang hui ying hua mei xiu ling xin yi gui

  hassan/hasan hussein/husayn/hussain/huseyin ibrahim mahmoud/mahmud abdullah/abdallah omar/umar osman/uthman/usman/othman/ousmane
  yusuf/youssef/yousef khaled/khalid mustafa/mostafa/moustapha said/saeed saleh/salih ismail rahman karim hamid hamad hamza khalil
  suleiman/sulaiman/souleymane musa/moussa abubakar/aboubacar adam amina amira aisha/aicha/ayesha maryam/mariam zainab/zeinab
  khadija sara nour/noor layla/leila huda mona salma samira nadia iman rania asma halima

  blessing joy faith grace mercy precious favour patience esther mary peace gift success happy glory victoria elizabeth
  emmanuel john samuel david joseph daniel peter paul michael james sunday monday godwin victor
  okafor okeke okoro eze nwosu obi adeyemi adebayo ojo bello lawal sani garba yakubu abdullahi aliyu chinedu ngozi chioma osagie

  hoxha/hodja/hoca shehu prifti cela leka dervishi hysa rama dibra abazi sinani gjoni kola kurti marku gashi krasniqi berisha
  morina shala kaya yilmaz demir arben ilir agim fatmir altin besnik mimoza lindita drita elona valbona shpresa

  popescu popa pop radu ionescu dumitru stan stoica gheorghe matei rusu ciobanu munteanu constantin marin mihai moldovan
  ceban turcan lungu ioana andreea mihaela cristina alexandra daniela gabriela alina nicoleta florentina
  ioan vasile andrei alexandru nicolae florin marian adrian

  olena olga/olha natalia irina/iryna tatiana/tetiana svetlana/svitlana oksana yulia/julia anastasia ivan sergei/serhii
  alexander/aleksandr/oleksandr ivanov ivanova petrov petrova melnyk shevchenko kovalenko bondarenko

  garcia rodriguez gonzalez hernandez lopez martinez perez sanchez silva santos oliveira souza ferreira cruz reyes carlos luis
  diallo traore kone camara barry coulibaly mensah akter islam hossain sharma devi smith
`;
