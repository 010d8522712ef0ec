# The rights sheet and the decision letter in English. This file is also the template for another language:
#
# 1. Save a copy under the language's code, such as am.yaml, vi.yaml or fa-AF.yaml.
# 2. Set "name" to the language's own name, and "direction" to ltr (left to right) or rtl (right to left).
# 3. Translate each indented text. Keep the keys, the indentation and words in braces, such as {date}.
# 4. Put the file into the folder "languages" inside INTAKE_REFERRAL_FOLDER, and restart intake.

name: English
direction: ltr
rights.title: >-
  Your rights
rights.intro: >-
  Someone may have forced, tricked or threatened you in order to exploit you. This is called human trafficking.
  It is not your fault, and you have rights whatever your immigration status.
rights.choice.heading: >-
  You decide
rights.choice: >-
  A referral asks the responsible body to recognise you as a victim. Adults who can decide are referred only if
  they agree, and can withdraw their consent. If you do not agree, we send only a report without your name. That
  report cannot stop a removal. Children are always referred, and a guardian is requested for them.
rights.help.heading: >-
  Help and safety
rights.help: >-
  You can ask for a safe place to stay, medical care, counselling and an interpreter. You do not have to speak
  to the police to ask for this help.
rights.time.heading: >-
  Time to recover
rights.time: >-
  If there are reasonable grounds to believe that you are a victim, you have at least 30 days to recover and
  think. You should not be removed from the country during this time, or before identification is complete.
rights.justice.heading: >-
  A lawyer and compensation
rights.justice: >-
  You can ask for a lawyer and for protection as a witness. You can claim compensation and unpaid wages, but
  time limits apply. Tell your lawyer if you were forced to break the law, because you may be protected from
  punishment. You can challenge a decision that you are not a victim.
rights.stay.heading: >-
  Staying or returning
rights.stay: >-
  You can apply for a residence permit or for asylum. If you want to return to your country, you can ask for a
  safety check and for support there.
rights.data.heading: >-
  Your information
rights.data: >-
  Only those who decide your case or help you can read your file. If your return is planned, the officers see
  that a protection check is pending, so they can tell that a file may exist. They then learn your status, such
  as the decision about you. They learn what happened to you only if you agree. They never see your address or
  contact details from this file. You can ask for a copy of it.
rights.safety: >-
  Keep this sheet only if it is safe to do so. If you are in danger, call the emergency number.
rights.contact: >-
  Who to contact for help
letter.title: >-
  Decision on your referral
letter.reference: >-
  Reference: {reference}
letter.decided: >-
  Decided by {body} on {date}.
letter.reasonable-grounds: >-
  There are reasonable grounds to believe that you are a victim of human trafficking. A final decision will
  follow.
letter.confirmed: >-
  You are recognised as a victim of human trafficking.
letter.refused: >-
  This decision does not recognise you as a victim of human trafficking.
letter.review-allowed: >-
  Your request for a review was successful. The refusal no longer applies, and a new decision will follow.
letter.review-dismissed: >-
  Your request for a review was dismissed. The refusal still applies.
letter.set-aside.title: >-
  Set aside: this decision no longer applies
letter.set-aside: >-
  This refusal was set aside on {date}. It no longer applies.
letter.step-positive: >-
  This step of the procedure was decided in your favour.
letter.step-negative: >-
  This step of the procedure was not decided in your favour. It does not decide whether you are a victim.
letter.reasons.heading: >-
  Reasons
letter.reasons: >-
  The reasons are not translated. You can ask for an interpreter to explain them.
letter.next.heading: >-
  What happens next
letter.reflection: >-
  Your recovery and reflection period lasts at least until {date}. You should not be removed from the country
  during this time.
letter.review-until: >-
  You can ask for a review of this decision until {date}.
letter.review: >-
  You can ask for a review of this decision. The time limit starts when you are notified of it.
letter.review-period: >-
  Time limit: {period}.
letter.review-working-days: >-
  Time limit in working days: {count}.
letter.review-body: >-
  Send your request to: {body}.
letter.court: >-
  You may also be able to go to court. Time limits can be short, so speak to a lawyer at once. New facts can
  reopen your case.
letter.help: >-
  You can ask for help, for a lawyer and for compensation. You can also apply for asylum.
letter.received: >-
  Received on (date and signature)
