# Model-written translation of en.yaml. Have a qualified translator check it before use.

name: Türkçe
direction: ltr
rights.title: >-
  Haklarınız
rights.intro: >-
  Birisi sizi sömürmek için zorlamış, kandırmış veya tehdit etmiş olabilir. Buna insan ticareti denir. Bu sizin
  suçunuz değildir ve göçmenlik durumunuz ne olursa olsun haklarınız vardır.
rights.choice.heading: >-
  Karar sizin
rights.choice: >-
  Yönlendirme, yetkili kurumdan sizi mağdur olarak tanımasını ister. Karar verebilen yetişkinler yalnızca kabul
  ederlerse yönlendirilir ve rızalarını geri çekebilir. Kabul etmezseniz yalnızca adınızı içermeyen bir bildirim
  göndeririz. Bu bildirim sınır dışı edilmeyi durduramaz. Çocuklar her zaman yönlendirilir ve onlar için vasi
  istenir.
rights.help.heading: >-
  Yardım ve güvenlik
rights.help: >-
  Güvenli bir barınma yeri, sağlık hizmeti, danışmanlık ve tercüman isteyebilirsiniz. Bu yardımı istemek için
  polisle konuşmanız gerekmez.
rights.time.heading: >-
  İyileşmek için zaman
rights.time: >-
  Mağdur olduğunuza dair makul gerekçeler varsa, iyileşmek ve düşünmek için en az 30 gününüz vardır. Bu süre
  içinde veya tanımlama bitmeden ülkeden çıkarılmamanız gerekir.
rights.justice.heading: >-
  Avukat ve tazminat
rights.justice: >-
  Avukat ve tanık olarak koruma isteyebilirsiniz. Tazminat ve ödenmemiş ücretlerinizi talep edebilirsiniz, ancak
  süre sınırları vardır. Yasayı çiğnemeye zorlandıysanız avukatınıza söyleyin; cezadan korunabilirsiniz. Mağdur
  olmadığınız yönündeki karara itiraz edebilirsiniz.
rights.stay.heading: >-
  Kalmak veya dönmek
rights.stay: >-
  Oturma izni veya sığınma başvurusu yapabilirsiniz. Ülkenize dönmek isterseniz güvenlik değerlendirmesi ve
  orada destek isteyebilirsiniz.
rights.data.heading: >-
  Bilgileriniz
rights.data: >-
  Dosyanızı yalnızca hakkınızda karar verenler veya size yardım edenler okuyabilir. Dönüşünüz planlanırsa
  görevliler bir koruma kontrolünün sürdüğünü görür ve bir dosya olabileceğini anlayabilir. Ardından durumunuzu,
  örneğin hakkınızdaki kararı öğrenirler. Başınıza gelenleri yalnızca siz kabul ederseniz öğrenirler. Bu
  dosyadaki adresinizi veya iletişim bilgilerinizi asla görmezler. Dosyanın bir kopyasını isteyebilirsiniz.
rights.safety: >-
  Bu kâğıdı yalnızca güvenliyse saklayın. Tehlikedeyseniz acil durum numarasını arayın.
rights.contact: >-
  Yardım için kime başvurabilirsiniz
letter.title: >-
  Yönlendirmeniz hakkında karar
letter.reference: >-
  Referans: {reference}
letter.decided: >-
  {body} tarafından {date} tarihinde karar verildi.
letter.reasonable-grounds: >-
  İnsan ticareti mağduru olduğunuza dair makul gerekçeler vardır. Nihai karar daha sonra verilecektir.
letter.confirmed: >-
  İnsan ticareti mağduru olarak tanındınız.
letter.refused: >-
  Bu karar sizi insan ticareti mağduru olarak tanımamaktadır.
letter.review-allowed: >-
  Yeniden inceleme talebiniz kabul edildi. Ret kararı artık geçerli değildir ve yeni bir karar verilecektir.
letter.review-dismissed: >-
  Yeniden inceleme talebiniz reddedildi. Ret kararı geçerliliğini koruyor.
letter.set-aside.title: >-
  Kaldırıldı: bu karar artık geçerli değil
letter.set-aside: >-
  Bu ret kararı {date} tarihinde kaldırıldı. Artık geçerli değildir.
letter.step-positive: >-
  Sürecin bu adımı lehinize sonuçlandı.
letter.step-negative: >-
  Sürecin bu adımı lehinize sonuçlanmadı. Bu adım mağdur olup olmadığınızı belirlemez.
letter.reasons.heading: >-
  Gerekçeler
letter.reasons: >-
  Gerekçeler çevrilmemiştir. Bir tercümanın bunları açıklamasını isteyebilirsiniz.
letter.next.heading: >-
  Bundan sonra ne olacak
letter.reflection: >-
  İyileşme ve düşünme süreniz en az {date} tarihine kadar sürer. Bu süre içinde ülkeden çıkarılmamanız gerekir.
letter.review-until: >-
  {date} tarihine kadar bu kararın yeniden incelenmesini isteyebilirsiniz.
letter.review: >-
  Bu kararın yeniden incelenmesini isteyebilirsiniz. Süre, karar size bildirildiğinde başlar.
letter.review-period: >-
  Süre: {period}.
letter.review-working-days: >-
  İş günü olarak süre: {count}.
letter.review-body: >-
  Başvuracağınız makam: {body}.
letter.court: >-
  Mahkemeye de başvurabilmeniz mümkün olabilir. Süreler kısa olabilir, bu yüzden hemen bir avukatla konuşun.
  Yeni bilgiler dosyanızı yeniden açtırabilir.
letter.help: >-
  Yardım, avukat ve tazminat isteyebilirsiniz. Sığınma başvurusu da yapabilirsiniz.
letter.received: >-
  Teslim alındı (tarih ve imza)
