# Model-written translation of en.yaml. Have a qualified translator check it before use.

name: Français
direction: ltr
rights.title: >-
  Vos droits
rights.intro: >-
  Quelqu’un vous a peut-être contraint, trompé ou menacé pour vous exploiter. Cela s’appelle la traite des êtres
  humains. Ce n’est pas votre faute, et vous avez des droits, quelle que soit votre situation de séjour.
rights.choice.heading: >-
  C’est vous qui décidez
rights.choice: >-
  Un signalement demande à l’organisme compétent de vous reconnaître comme victime. Un adulte capable de décider
  n’est signalé qu’avec son accord et peut le retirer. Si vous refusez, nous envoyons seulement une notification
  sans votre nom. Elle ne peut pas empêcher un éloignement. Les enfants sont toujours signalés, et un tuteur est
  demandé pour eux.
rights.help.heading: >-
  Aide et sécurité
rights.help: >-
  Vous pouvez demander un hébergement sûr, des soins médicaux, un soutien psychologique et un interprète. Vous
  n’avez pas à parler à la police pour demander cette aide.
rights.time.heading: >-
  Du temps pour vous rétablir
rights.time: >-
  S’il existe des motifs raisonnables de croire que vous êtes victime, vous avez au moins 30 jours pour vous
  rétablir et réfléchir. Vous ne devez pas être éloigné du pays pendant ce délai, ni avant la fin de
  l’identification.
rights.justice.heading: >-
  Avocat et indemnisation
rights.justice: >-
  Vous pouvez demander un avocat et une protection en tant que témoin. Vous pouvez réclamer une indemnisation et
  vos salaires impayés, mais des délais s’appliquent. Si l’on vous a forcé à enfreindre la loi, dites-le à votre
  avocat, car vous pourriez échapper à une sanction. Vous pouvez contester une décision qui ne vous reconnaît
  pas comme victime.
rights.stay.heading: >-
  Rester ou rentrer
rights.stay: >-
  Vous pouvez demander un titre de séjour ou l’asile. Si vous voulez rentrer dans votre pays, vous pouvez
  demander une évaluation de votre sécurité et un soutien sur place.
rights.data.heading: >-
  Vos données
rights.data: >-
  Seules les personnes qui décident de votre cas ou qui vous aident peuvent lire votre dossier. Si votre retour
  est prévu, les agents voient qu’une vérification de protection est en cours et peuvent en déduire qu’un
  dossier existe peut-être. Ils apprennent ensuite votre statut, par exemple la décision qui vous concerne. Ils
  n’apprennent ce qui vous est arrivé qu’avec votre accord. Ils ne voient jamais l’adresse ni les coordonnées de
  ce dossier. Vous pouvez en demander une copie.
rights.safety: >-
  Ne gardez cette feuille que si cela ne vous met pas en danger. En cas de danger, appelez le numéro d’urgence.
rights.contact: >-
  Qui contacter pour obtenir de l’aide
letter.title: >-
  Décision sur votre signalement
letter.reference: >-
  Référence : {reference}
letter.decided: >-
  Décision prise par {body} le {date}.
letter.reasonable-grounds: >-
  Il existe des motifs raisonnables de croire que vous êtes victime de la traite des êtres humains. Une décision
  définitive suivra.
letter.confirmed: >-
  Vous êtes reconnu comme victime de la traite des êtres humains.
letter.refused: >-
  Cette décision ne vous reconnaît pas comme victime de la traite des êtres humains.
letter.review-allowed: >-
  Votre demande de réexamen a été acceptée. Le refus ne s’applique plus et une nouvelle décision suivra.
letter.review-dismissed: >-
  Votre demande de réexamen a été rejetée. Le refus reste applicable.
letter.set-aside.title: >-
  Annulée : cette décision ne s’applique plus
letter.set-aside: >-
  Ce refus a été annulé le {date}. Il ne s’applique plus.
letter.step-positive: >-
  Cette étape de la procédure a été tranchée en votre faveur.
letter.step-negative: >-
  Cette étape de la procédure n’a pas été tranchée en votre faveur. Elle ne décide pas si vous êtes victime.
letter.reasons.heading: >-
  Motifs
letter.reasons: >-
  Les motifs ne sont pas traduits. Vous pouvez demander qu’un interprète vous les explique.
letter.next.heading: >-
  Et ensuite
letter.reflection: >-
  Votre délai de rétablissement et de réflexion dure au moins jusqu’au {date}. Vous ne devez pas être éloigné du
  pays pendant ce délai.
letter.review-until: >-
  Vous pouvez demander le réexamen de cette décision jusqu’au {date}.
letter.review: >-
  Vous pouvez demander le réexamen de cette décision. Le délai commence à sa notification.
letter.review-period: >-
  Délai : {period}.
letter.review-working-days: >-
  Délai en jours ouvrables : {count}.
letter.review-body: >-
  Adressez votre demande à : {body}.
letter.court: >-
  Vous pouvez peut-être aussi saisir un tribunal. Les délais peuvent être courts, parlez donc tout de suite à un
  avocat. Des faits nouveaux peuvent rouvrir votre dossier.
letter.help: >-
  Vous pouvez demander de l’aide, un avocat et une indemnisation. Vous pouvez aussi demander l’asile.
letter.received: >-
  Reçu le (date et signature)
