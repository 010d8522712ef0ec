# Model-written translation of en.yaml. Have a qualified translator check it before use.

name: Deutsch
direction: ltr
rights.title: >-
  Ihre Rechte
rights.intro: >-
  Vielleicht hat jemand Sie gezwungen, getäuscht oder bedroht, um Sie auszubeuten. Das nennt man Menschenhandel.
  Es ist nicht Ihre Schuld. Sie haben Rechte, egal welchen Aufenthaltsstatus Sie haben.
rights.choice.heading: >-
  Sie entscheiden
rights.choice: >-
  Mit einer Verweisung wird die zuständige Stelle gebeten, Sie als von Menschenhandel betroffen anzuerkennen.
  Erwachsene, die selbst entscheiden können, werden nur mit ihrer Zustimmung verwiesen. Sie können die
  Zustimmung zurücknehmen. Wenn Sie nicht zustimmen, senden wir nur eine Meldung ohne Ihren Namen. Diese Meldung
  kann eine Abschiebung nicht stoppen. Kinder werden immer verwiesen, und für sie wird ein Vormund beantragt.
rights.help.heading: >-
  Hilfe und Sicherheit
rights.help: >-
  Sie können um eine sichere Unterkunft, ärztliche Hilfe, Beratung und einen Dolmetscher bitten. Dafür müssen
  Sie nicht mit der Polizei sprechen.
rights.time.heading: >-
  Zeit, um sich zu erholen
rights.time: >-
  Gibt es konkrete Anhaltspunkte dafür, dass Sie betroffen sind? Dann haben Sie mindestens 30 Tage Zeit, um sich
  zu erholen und nachzudenken. In dieser Zeit sollen Sie nicht abgeschoben werden. Das gilt auch, solange noch
  geprüft wird, ob Sie betroffen sind.
rights.justice.heading: >-
  Anwalt und Entschädigung
rights.justice: >-
  Sie können um einen Anwalt und um Schutz als Zeugin oder Zeuge bitten. Sie können Entschädigung und nicht
  gezahlten Lohn verlangen. Dafür gelten aber Fristen. Sagen Sie Ihrem Anwalt, wenn man Sie gezwungen hat, gegen
  Gesetze zu verstoßen. Sie sind dann vielleicht vor Strafe geschützt. Wird entschieden, dass Sie nicht
  betroffen sind, können Sie sich dagegen wehren.
rights.stay.heading: >-
  Bleiben oder zurückkehren
rights.stay: >-
  Sie können eine Aufenthaltserlaubnis oder Asyl beantragen. Wenn Sie in Ihr Land zurückkehren möchten, können
  Sie um eine Prüfung Ihrer Sicherheit und um Unterstützung dort bitten.
rights.data.heading: >-
  Ihre Daten
rights.data: >-
  Ihre Akte kann nur lesen, wer über Ihren Fall entscheidet oder Ihnen hilft. Ist Ihre Rückkehr geplant, sieht
  die Behörde, dass eine Schutzprüfung offen ist. Daran kann sie erkennen, dass es vielleicht eine Akte gibt.
  Danach erfährt sie Ihren Status, zum Beispiel die Entscheidung über Sie. Was Ihnen passiert ist, erfährt sie
  nur, wenn Sie zustimmen. Ihre Adresse und Ihre Kontaktdaten aus dieser Akte sieht sie nie. Sie können eine
  Kopie der Akte verlangen.
rights.safety: >-
  Behalten Sie dieses Blatt nur, wenn das für Sie sicher ist. Wenn Sie in Gefahr sind, rufen Sie den Notruf an.
rights.contact: >-
  Hier bekommen Sie Hilfe
letter.title: >-
  Entscheidung über Ihre Verweisung
letter.reference: >-
  Zeichen: {reference}
letter.decided: >-
  Entschieden am {date}. Entscheidende Stelle: {body}.
letter.reasonable-grounds: >-
  Es gibt konkrete Anhaltspunkte dafür, dass Sie von Menschenhandel betroffen sind. Eine endgültige Entscheidung
  folgt.
letter.confirmed: >-
  Sie sind als von Menschenhandel betroffene Person anerkannt.
letter.refused: >-
  Mit dieser Entscheidung werden Sie nicht als von Menschenhandel betroffene Person anerkannt.
letter.review-allowed: >-
  Ihr Antrag auf Überprüfung hatte Erfolg. Die Ablehnung gilt nicht mehr. Eine neue Entscheidung folgt.
letter.review-dismissed: >-
  Ihr Antrag auf Überprüfung wurde zurückgewiesen. Die Ablehnung gilt weiter.
letter.set-aside.title: >-
  Aufgehoben: Diese Entscheidung gilt nicht mehr
letter.set-aside: >-
  Diese Ablehnung wurde am {date} aufgehoben. Sie gilt nicht mehr.
letter.step-positive: >-
  Dieser Schritt des Verfahrens wurde zu Ihren Gunsten entschieden.
letter.step-negative: >-
  Dieser Schritt des Verfahrens wurde nicht zu Ihren Gunsten entschieden. Damit ist nicht entschieden, ob Sie
  von Menschenhandel betroffen sind.
letter.reasons.heading: >-
  Begründung
letter.reasons: >-
  Die Begründung ist nicht übersetzt. Sie können um einen Dolmetscher bitten, der sie Ihnen erklärt.
letter.next.heading: >-
  Wie es weitergeht
letter.reflection: >-
  Ihre Zeit zum Erholen und Nachdenken (Bedenk- und Stabilisierungsfrist) dauert mindestens bis zum {date}. In
  dieser Zeit sollen Sie nicht abgeschoben werden.
letter.review-until: >-
  Sie können bis zum {date} beantragen, dass diese Entscheidung überprüft wird.
letter.review: >-
  Sie können beantragen, dass diese Entscheidung überprüft wird. Die Frist beginnt, wenn Ihnen die Entscheidung
  bekannt gegeben wird.
letter.review-period: >-
  Frist: {period}.
letter.review-working-days: >-
  Frist in Arbeitstagen: {count}.
letter.review-body: >-
  Senden Sie Ihren Antrag an: {body}.
letter.court: >-
  Vielleicht können Sie auch vor Gericht gehen. Die Fristen können kurz sein. Sprechen Sie deshalb sofort mit
  einem Anwalt. Bei neuen Tatsachen kann Ihr Fall neu geprüft werden.
letter.help: >-
  Sie können um Hilfe, einen Anwalt und Entschädigung bitten. Sie können auch Asyl beantragen.
letter.received: >-
  Erhalten am (Datum und Unterschrift)
