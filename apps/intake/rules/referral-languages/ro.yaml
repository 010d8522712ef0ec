# Model-written translation of en.yaml. Have a qualified translator check it before use.

name: Română
direction: ltr
rights.title: >-
  Drepturile dumneavoastră
rights.intro: >-
  Este posibil ca cineva să vă fi forțat, înșelat sau amenințat pentru a vă exploata. Aceasta se numește trafic
  de persoane. Nu este vina dumneavoastră și aveți drepturi, indiferent de statutul de ședere.
rights.choice.heading: >-
  Dumneavoastră decideți
rights.choice: >-
  Prin referire, organismului competent i se cere să vă recunoască drept victimă. Adulții care pot decide sunt
  referiți numai cu acordul lor și îl pot retrage. Dacă nu sunteți de acord, trimitem doar o notificare fără
  numele dumneavoastră. Aceasta nu poate opri o îndepărtare. Copiii sunt referiți întotdeauna și se cere un
  tutore pentru ei.
rights.help.heading: >-
  Ajutor și siguranță
rights.help: >-
  Puteți cere o locuință sigură, îngrijire medicală, consiliere și un interpret. Nu trebuie să vorbiți cu
  poliția pentru a cere acest ajutor.
rights.time.heading: >-
  Timp pentru recuperare
rights.time: >-
  Dacă există motive rezonabile să se creadă că sunteți victimă, aveți cel puțin 30 de zile pentru recuperare și
  reflecție. Nu trebuie să fiți îndepărtat din țară în acest timp sau înainte de încheierea identificării.
rights.justice.heading: >-
  Avocat și despăgubiri
rights.justice: >-
  Puteți cere un avocat și protecție ca martor. Puteți cere despăgubiri și salariile neplătite, dar există
  termene. Dacă ați fost forțat să încălcați legea, spuneți-i avocatului, deoarece ați putea fi scutit de
  pedeapsă. Puteți contesta o decizie prin care nu sunteți recunoscut ca victimă.
rights.stay.heading: >-
  Ședere sau întoarcere
rights.stay: >-
  Puteți cere un permis de ședere sau azil. Dacă doriți să vă întoarceți în țara dumneavoastră, puteți cere o
  evaluare a siguranței și sprijin acolo.
rights.data.heading: >-
  Datele dumneavoastră
rights.data: >-
  Dosarul poate fi citit numai de cei care decid în cazul dumneavoastră sau vă ajută. Dacă vă este planificată
  returnarea, funcționarii văd că o verificare de protecție este în curs, deci pot deduce că poate exista un
  dosar. Apoi vă află statutul, de exemplu decizia în privința dumneavoastră. Află ce vi s-a întâmplat numai
  dacă sunteți de acord. Nu văd niciodată adresa sau datele de contact din acest dosar. Puteți cere o copie a
  lui.
rights.safety: >-
  Păstrați această foaie numai dacă este sigur. Dacă sunteți în pericol, sunați la numărul de urgență.
rights.contact: >-
  Pe cine puteți contacta pentru ajutor
letter.title: >-
  Decizie privind referirea dumneavoastră
letter.reference: >-
  Referință: {reference}
letter.decided: >-
  Decizie luată de {body} la {date}.
letter.reasonable-grounds: >-
  Există motive rezonabile să se creadă că sunteți victimă a traficului de persoane. Va urma o decizie finală.
letter.confirmed: >-
  Sunteți recunoscut ca victimă a traficului de persoane.
letter.refused: >-
  Prin această decizie nu sunteți recunoscut ca victimă a traficului de persoane.
letter.review-allowed: >-
  Cererea dumneavoastră de reexaminare a fost admisă. Refuzul nu se mai aplică și va urma o nouă decizie.
letter.review-dismissed: >-
  Cererea dumneavoastră de reexaminare a fost respinsă. Refuzul rămâne valabil.
letter.set-aside.title: >-
  Anulată: această decizie nu se mai aplică
letter.set-aside: >-
  Acest refuz a fost anulat la {date}. Nu se mai aplică.
letter.step-positive: >-
  Această etapă a procedurii a fost decisă în favoarea dumneavoastră.
letter.step-negative: >-
  Această etapă a procedurii nu a fost decisă în favoarea dumneavoastră. Ea nu stabilește dacă sunteți victimă.
letter.reasons.heading: >-
  Motive
letter.reasons: >-
  Motivele nu sunt traduse. Puteți cere ca un interpret să vi le explice.
letter.next.heading: >-
  Ce urmează
letter.reflection: >-
  Perioada de recuperare și reflecție durează cel puțin până la {date}. Nu trebuie să fiți îndepărtat din țară
  în acest timp.
letter.review-until: >-
  Puteți cere reexaminarea acestei decizii până la {date}.
letter.review: >-
  Puteți cere reexaminarea acestei decizii. Termenul începe când vă este comunicată.
letter.review-period: >-
  Termen: {period}.
letter.review-working-days: >-
  Termen în zile lucrătoare: {count}.
letter.review-body: >-
  Trimiteți cererea la: {body}.
letter.court: >-
  Este posibil să vă puteți adresa și instanței. Termenele pot fi scurte, așa că vorbiți imediat cu un avocat.
  Faptele noi pot redeschide cazul.
letter.help: >-
  Puteți cere ajutor, un avocat și despăgubiri. Puteți cere și azil.
letter.received: >-
  Primit la (data și semnătura)
