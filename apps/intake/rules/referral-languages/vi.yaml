name: Tiếng Việt
direction: ltr
rights.title: >-
  Quyền của quý vị
rights.intro: >-
  Có thể ai đó đã ép buộc, lừa gạt hoặc đe dọa để bóc lột quý vị. Việc đó gọi là mua bán người. Đó không phải
  lỗi của quý vị, và quý vị có các quyền dù tình trạng cư trú thế nào.
rights.choice.heading: >-
  Quý vị là người quyết định
rights.choice: >-
  Chuyển tuyến là đề nghị cơ quan có thẩm quyền công nhận quý vị là nạn nhân. Người lớn có khả năng tự quyết
  định chỉ được chuyển tuyến khi họ đồng ý, và có thể rút lại sự đồng ý. Nếu quý vị không đồng ý, chúng tôi
  chỉ gửi một báo cáo không có tên quý vị. Báo cáo đó không thể ngăn việc trục xuất. Trẻ em luôn được chuyển
  tuyến và được đề nghị cử người giám hộ.
rights.help.heading: >-
  Giúp đỡ và an toàn
rights.help: >-
  Quý vị có thể xin chỗ ở an toàn, chăm sóc y tế, tư vấn và phiên dịch viên. Quý vị không cần nói chuyện với
  cảnh sát để xin những sự giúp đỡ này.
rights.time.heading: >-
  Thời gian để hồi phục
rights.time: >-
  Nếu có căn cứ hợp lý để tin rằng quý vị là nạn nhân, quý vị có ít nhất 30 ngày để hồi phục và suy nghĩ. Theo
  quy định, quý vị không bị trục xuất trong thời gian này hoặc trước khi việc xác định nạn nhân hoàn tất.
rights.justice.heading: >-
  Luật sư và bồi thường
rights.justice: >-
  Quý vị có thể yêu cầu luật sư và xin được bảo vệ với tư cách nhân chứng. Quý vị có thể đòi bồi thường và
  tiền công chưa được trả, nhưng có thời hạn. Hãy nói với luật sư nếu quý vị bị ép vi phạm pháp luật, vì quý
  vị có thể được miễn trừng phạt. Quý vị có thể khiếu nại quyết định không công nhận quý vị là nạn nhân.
rights.stay.heading: >-
  Ở lại hay trở về
rights.stay: >-
  Quý vị có thể xin giấy phép cư trú hoặc xin tị nạn. Nếu muốn về nước, quý vị có thể yêu cầu kiểm tra mức độ
  an toàn và xin hỗ trợ ở đó.
rights.data.heading: >-
  Thông tin của quý vị
rights.data: >-
  Chỉ những người quyết định hồ sơ hoặc giúp đỡ quý vị mới được đọc hồ sơ. Nếu có kế hoạch hồi hương, các cán
  bộ sẽ thấy rằng việc kiểm tra nhu cầu bảo vệ đang chờ xử lý, nên họ có thể đoán là có hồ sơ. Sau đó họ được
  biết tình trạng của quý vị, ví dụ quyết định về quý vị. Họ chỉ được biết điều đã xảy ra với quý vị nếu quý
  vị đồng ý. Họ không bao giờ thấy địa chỉ hay thông tin liên lạc của quý vị trong hồ sơ này. Quý vị có thể
  xin một bản sao hồ sơ.
rights.safety: >-
  Chỉ giữ tờ giấy này nếu việc đó an toàn. Nếu gặp nguy hiểm, hãy gọi số khẩn cấp.
rights.contact: >-
  Liên hệ ai để được giúp đỡ
letter.title: >-
  Quyết định về hồ sơ chuyển tuyến của quý vị
letter.reference: >-
  Số tham chiếu: {reference}
letter.decided: >-
  Do {body} quyết định vào ngày {date}.
letter.reasonable-grounds: >-
  Có căn cứ hợp lý để tin rằng quý vị là nạn nhân mua bán người. Quyết định cuối cùng sẽ có sau.
letter.confirmed: >-
  Quý vị được công nhận là nạn nhân mua bán người.
letter.refused: >-
  Quyết định này không công nhận quý vị là nạn nhân mua bán người.
letter.review-allowed: >-
  Yêu cầu xem xét lại của quý vị đã được chấp nhận. Quyết định từ chối không còn hiệu lực, và sẽ có quyết định
  mới.
letter.review-dismissed: >-
  Yêu cầu xem xét lại của quý vị đã bị bác. Quyết định từ chối vẫn còn hiệu lực.
letter.set-aside.title: >-
  Đã hủy bỏ: quyết định này không còn hiệu lực
letter.set-aside: >-
  Quyết định từ chối này đã bị hủy bỏ vào ngày {date} và không còn hiệu lực.
letter.step-positive: >-
  Bước này của thủ tục được quyết định có lợi cho quý vị.
letter.step-negative: >-
  Bước này của thủ tục được quyết định không có lợi cho quý vị. Bước này không quyết định quý vị có phải là
  nạn nhân hay không.
letter.reasons.heading: >-
  Lý do
letter.reasons: >-
  Phần lý do không được dịch. Quý vị có thể yêu cầu phiên dịch viên giải thích.
letter.next.heading: >-
  Điều gì xảy ra tiếp theo
letter.reflection: >-
  Thời gian hồi phục và suy nghĩ của quý vị kéo dài ít nhất đến ngày {date}. Theo quy định, quý vị không bị
  trục xuất trong thời gian này.
letter.review-until: >-
  Quý vị có thể yêu cầu xem xét lại quyết định này cho đến ngày {date}.
letter.review: >-
  Quý vị có thể yêu cầu xem xét lại quyết định này. Thời hạn bắt đầu khi quý vị được thông báo về quyết định.
letter.review-period: >-
  Thời hạn: {period}.
letter.review-working-days: >-
  Thời hạn tính theo ngày làm việc: {count}.
letter.review-body: >-
  Hãy gửi yêu cầu đến: {body}.
letter.court: >-
  Quý vị cũng có thể có quyền khởi kiện ra tòa. Thời hạn có thể ngắn, vì vậy hãy nói chuyện với luật sư ngay.
  Tình tiết mới có thể giúp mở lại hồ sơ.
letter.help: >-
  Quý vị có thể xin giúp đỡ, yêu cầu luật sư và đòi bồi thường. Quý vị cũng có thể xin tị nạn.
letter.received: >-
  Đã nhận (ngày và chữ ký)
