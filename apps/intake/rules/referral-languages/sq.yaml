# Model-written translation of en.yaml. Have a qualified translator check it before use.

name: Shqip
direction: ltr
rights.title: >-
  Të drejtat tuaja
rights.intro: >-
  Dikush mund t’ju ketë detyruar, mashtruar ose kërcënuar për t’ju shfrytëzuar. Kjo quhet trafikim i qenieve
  njerëzore. Nuk është faji juaj dhe ju keni të drejta, pavarësisht statusit të qëndrimit.
rights.choice.heading: >-
  Vendosni ju
rights.choice: >-
  Referimi i kërkon organit përgjegjës t’ju njohë si viktimë. Të rriturit që mund të vendosin referohen vetëm me
  pëlqimin e tyre dhe mund ta tërheqin atë. Nëse nuk pranoni, dërgojmë vetëm një njoftim pa emrin tuaj. Ky
  njoftim nuk mund ta ndalë dëbimin. Fëmijët referohen gjithmonë dhe për ta kërkohet një kujdestar.
rights.help.heading: >-
  Ndihma dhe siguria
rights.help: >-
  Mund të kërkoni strehim të sigurt, kujdes mjekësor, këshillim dhe përkthyes. Nuk keni pse flisni me policinë
  për ta kërkuar këtë ndihmë.
rights.time.heading: >-
  Kohë për t’u rikuperuar
rights.time: >-
  Nëse ka arsye të bazuara për të besuar se jeni viktimë, keni të paktën 30 ditë për t’u rikuperuar dhe për të
  menduar. Nuk duhet të dëboheni nga vendi gjatë kësaj kohe ose para se të përfundojë identifikimi.
rights.justice.heading: >-
  Avokati dhe dëmshpërblimi
rights.justice: >-
  Mund të kërkoni avokat dhe mbrojtje si dëshmitar. Mund të kërkoni dëmshpërblim dhe pagat e papaguara, por ka
  afate. Nëse ju kanë detyruar të shkelni ligjin, tregojini avokatit, sepse mund të mbroheni nga ndëshkimi. Mund
  ta kundërshtoni vendimin që nuk ju njeh si viktimë.
rights.stay.heading: >-
  Qëndrimi ose kthimi
rights.stay: >-
  Mund të aplikoni për leje qëndrimi ose për azil. Nëse doni të ktheheni në vendin tuaj, mund të kërkoni një
  vlerësim të sigurisë dhe mbështetje atje.
rights.data.heading: >-
  Të dhënat tuaja
rights.data: >-
  Dosjen tuaj mund ta lexojnë vetëm ata që vendosin për rastin tuaj ose ju ndihmojnë. Nëse planifikohet kthimi
  juaj, nëpunësit shohin se një kontroll mbrojtjeje është në pritje, ndaj mund të kuptojnë se mund të ketë një
  dosje. Më pas mësojnë statusin tuaj, për shembull vendimin për ju. Çfarë ju ka ndodhur e mësojnë vetëm nëse
  pranoni. Ata nuk e shohin kurrë adresën ose kontaktet nga kjo dosje. Mund të kërkoni një kopje të saj.
rights.safety: >-
  Mbajeni këtë fletë vetëm nëse është e sigurt. Nëse jeni në rrezik, telefononi numrin e urgjencës.
rights.contact: >-
  Kë të kontaktoni për ndihmë
letter.title: >-
  Vendim për referimin tuaj
letter.reference: >-
  Referenca: {reference}
letter.decided: >-
  Vendosur nga {body} më {date}.
letter.reasonable-grounds: >-
  Ka arsye të bazuara për të besuar se jeni viktimë e trafikimit të qenieve njerëzore. Vendimi përfundimtar do
  të merret më vonë.
letter.confirmed: >-
  Jeni njohur si viktimë e trafikimit të qenieve njerëzore.
letter.refused: >-
  Ky vendim nuk ju njeh si viktimë të trafikimit të qenieve njerëzore.
letter.review-allowed: >-
  Kërkesa juaj për rishikim u pranua. Refuzimi nuk zbatohet më dhe do të merret një vendim i ri.
letter.review-dismissed: >-
  Kërkesa juaj për rishikim u rrëzua. Refuzimi mbetet në fuqi.
letter.set-aside.title: >-
  I shfuqizuar: ky vendim nuk vlen më
letter.set-aside: >-
  Ky refuzim u shfuqizua më {date}. Ai nuk vlen më.
letter.step-positive: >-
  Ky hap i procedurës u vendos në favorin tuaj.
letter.step-negative: >-
  Ky hap i procedurës nuk u vendos në favorin tuaj. Ai nuk përcakton nëse jeni viktimë.
letter.reasons.heading: >-
  Arsyet
letter.reasons: >-
  Arsyet nuk janë përkthyer. Mund të kërkoni që t’jua shpjegojë një përkthyes.
letter.next.heading: >-
  Çfarë ndodh më pas
letter.reflection: >-
  Periudha juaj e rikuperimit dhe reflektimit zgjat të paktën deri më {date}. Nuk duhet të dëboheni nga vendi
  gjatë kësaj kohe.
letter.review-until: >-
  Mund të kërkoni rishikimin e këtij vendimi deri më {date}.
letter.review: >-
  Mund të kërkoni rishikimin e këtij vendimi. Afati fillon kur ju njoftohet.
letter.review-period: >-
  Afati: {period}.
letter.review-working-days: >-
  Afati në ditë pune: {count}.
letter.review-body: >-
  Dërgojeni kërkesën te: {body}.
letter.court: >-
  Ndoshta mund t’i drejtoheni edhe gjykatës. Afatet mund të jenë të shkurtra, ndaj flisni menjëherë me një
  avokat. Faktet e reja mund ta rihapin rastin tuaj.
letter.help: >-
  Mund të kërkoni ndihmë, avokat dhe dëmshpërblim. Mund të aplikoni edhe për azil.
letter.received: >-
  Marrë më (data dhe nënshkrimi)
