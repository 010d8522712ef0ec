# Model-written translation of en.yaml. Have a qualified translator check it before use.

name: Español
direction: ltr
rights.title: >-
  Sus derechos
rights.intro: >-
  Es posible que alguien le haya forzado, engañado o amenazado para explotarle. Esto se llama trata de personas.
  No es culpa suya, y usted tiene derechos sea cual sea su situación migratoria.
rights.choice.heading: >-
  Usted decide
rights.choice: >-
  Una derivación pide al organismo competente que le reconozca como víctima. Los adultos que pueden decidir solo
  se derivan si están de acuerdo, y pueden retirar su consentimiento. Si usted no acepta, solo enviamos un aviso
  sin su nombre. Ese aviso no puede detener una expulsión. Los niños siempre se derivan y se solicita un tutor
  para ellos.
rights.help.heading: >-
  Ayuda y seguridad
rights.help: >-
  Puede pedir un alojamiento seguro, atención médica, apoyo psicológico y un intérprete. No tiene que hablar con
  la policía para pedir esta ayuda.
rights.time.heading: >-
  Tiempo para recuperarse
rights.time: >-
  Si hay motivos razonables para creer que es víctima, tiene al menos 30 días para recuperarse y reflexionar. No
  deben expulsarle del país durante ese tiempo ni antes de que termine la identificación.
rights.justice.heading: >-
  Abogado e indemnización
rights.justice: >-
  Puede pedir un abogado y protección como testigo. Puede reclamar una indemnización y los salarios impagados,
  pero hay plazos. Si le obligaron a infringir la ley, dígaselo a su abogado, porque puede que no se le
  sancione. Puede impugnar una decisión que no le reconozca como víctima.
rights.stay.heading: >-
  Quedarse o regresar
rights.stay: >-
  Puede solicitar un permiso de residencia o asilo. Si quiere regresar a su país, puede pedir una evaluación de
  su seguridad y apoyo allí.
rights.data.heading: >-
  Sus datos
rights.data: >-
  Solo quienes deciden su caso o le ayudan pueden leer su expediente. Si se planea su retorno, los funcionarios
  ven que hay una comprobación de protección pendiente, por lo que pueden deducir que quizá existe un
  expediente. Después conocen su situación, por ejemplo la decisión sobre usted. Solo sabrán lo que le ocurrió
  si usted acepta. Nunca ven la dirección ni los datos de contacto de este expediente. Puede pedir una copia.
rights.safety: >-
  Guarde esta hoja solo si es seguro hacerlo. Si está en peligro, llame al número de emergencias.
rights.contact: >-
  A quién pedir ayuda
letter.title: >-
  Decisión sobre su derivación
letter.reference: >-
  Referencia: {reference}
letter.decided: >-
  Decidido por {body} el {date}.
letter.reasonable-grounds: >-
  Hay motivos razonables para creer que usted es víctima de trata de personas. Más adelante se tomará una
  decisión definitiva.
letter.confirmed: >-
  Se le reconoce como víctima de trata de personas.
letter.refused: >-
  Esta decisión no le reconoce como víctima de trata de personas.
letter.review-allowed: >-
  Su solicitud de revisión ha sido estimada. La denegación ya no se aplica y se tomará una nueva decisión.
letter.review-dismissed: >-
  Su solicitud de revisión ha sido desestimada. La denegación sigue vigente.
letter.set-aside.title: >-
  Sin efecto: esta decisión ya no es válida
letter.set-aside: >-
  Esta denegación quedó sin efecto el {date}. Ya no es válida.
letter.step-positive: >-
  Este paso del procedimiento se ha resuelto a su favor.
letter.step-negative: >-
  Este paso del procedimiento no se ha resuelto a su favor. No decide si usted es víctima.
letter.reasons.heading: >-
  Motivos
letter.reasons: >-
  Los motivos no están traducidos. Puede pedir que un intérprete se los explique.
letter.next.heading: >-
  Qué ocurre ahora
letter.reflection: >-
  Su período de recuperación y reflexión dura al menos hasta el {date}. No deben expulsarle del país durante ese
  tiempo.
letter.review-until: >-
  Puede pedir la revisión de esta decisión hasta el {date}.
letter.review: >-
  Puede pedir la revisión de esta decisión. El plazo empieza cuando se le notifica.
letter.review-period: >-
  Plazo: {period}.
letter.review-working-days: >-
  Plazo en días hábiles: {count}.
letter.review-body: >-
  Dirija su solicitud a: {body}.
letter.court: >-
  Puede que también pueda acudir a un tribunal. Los plazos pueden ser cortos, así que hable con un abogado
  cuanto antes. Los hechos nuevos pueden reabrir su caso.
letter.help: >-
  Puede pedir ayuda, un abogado y una indemnización. También puede solicitar asilo.
letter.received: >-
  Recibido el (fecha y firma)
