export const ASSESSOR_TABS = ['overview', 'documents', 'review'] as const;
